package dev.fusebox.core.hang;

/** The kinds of signs of life. */
public enum LifeSign {
    UNKNOWN("its signs of life are unknown, which counts as life"),
    MAIN_THREAD("the main thread of a rank moves"),
    SAVE("a rank is in a function whose name begins with save or upload"),
    DEBUGGER("a rank is in a debugger"),
    NEW_PROCESS("a rank starts processes, or waits for one that works"),
    HELD_THREAD("a thread waits for a disk, a debugger or a processor"),
    NETWORK("its network moves more than 100 kB/s"),
    FILES("a process reads or writes more than 100 kB/s"),
    PROCESSOR("a process computes"),
    WAKES("a rank wakes more than once a second"),
    MARK("its program has marked itself as busy");

    private final String text;

    LifeSign(String text) {
        this.text = text;
    }

    /** Returns a clause about the member that shows this sign. */
    String text() {
        return text;
    }
}
