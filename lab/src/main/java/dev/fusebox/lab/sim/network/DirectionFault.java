package dev.fusebox.lab.sim.network;

/** Extra loss and delay in one direction of one link, on top of the scenario's network. Queried in time order. */
public interface DirectionFault {
    /** No extra loss or delay. */
    DirectionFault PLAIN = new DirectionFault() {
        @Override
        public boolean loses(long nowNanos) {
            return false;
        }

        @Override
        public long delayNanos(long nowNanos) {
            return 0;
        }
    };

    /** Returns whether a message sent now is lost. */
    boolean loses(long nowNanos);

    /** Returns the extra delay of a message sent now. */
    long delayNanos(long nowNanos);

    /** Supplies the fault of each direction. */
    @FunctionalInterface
    interface Map {
        /** Returns the fault of one direction. Called once per direction. */
        DirectionFault between(int from, int to);
    }
}
