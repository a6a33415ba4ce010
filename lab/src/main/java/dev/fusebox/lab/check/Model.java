package dev.fusebox.lab.check;

/**
 * A system that the checker can explore. States are fixed-width arrays, compared by content. Steps that may occur but
 * never have to (a lost message, a crash) are faults; liveness is checked without them.
 */
interface Model {
    /** Returns the length of a state, in chars. */
    int width();

    /** Returns the initial state. */
    char[] initial();

    /** Reports every step that is enabled in the state, and every invariant that such a step violates. */
    void expand(char[] state, Steps steps);

    /** Returns whether something must still happen in the state. No run may stay in such states forever. */
    boolean unsettled(char[] state);

    /**
     * Returns the steps that the system cannot postpone forever in the state, as bits of {@link #obligation}. A step
     * that stays owed is eventually taken (weak fairness).
     */
    long owed(char[] state);

    /** Returns the step's bit in {@link #owed}, or 0 if the step is never owed. */
    long obligation(int step);

    /** Returns whether that step is a fault. */
    boolean isFault(int step);

    /** Describes the step and the resulting state in one line. */
    String describe(int step, char[] after);

    /** Receives the results of {@link #expand}. */
    interface Steps {
        /** Reports an enabled step. The callee takes ownership of the array. */
        void step(int step, char[] next);

        /** Reports a step that violates an invariant, with the resulting state. */
        void broken(int step, char[] next, String rule);
    }
}
