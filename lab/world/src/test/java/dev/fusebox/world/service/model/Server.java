package dev.fusebox.world.service.model;

/** One process of the service's program. It loads its data, joins the others, and then answers requests. */
public final class Server {
    static final int PORT = 8080;

    /** The time in which a slow server answers. */
    private static final int SLOW_SECONDS = 3;

    private static final double NEVER = Double.POSITIVE_INFINITY;

    public final double startedAt;
    private final Service service;
    private final double loadedAt;
    private double listensAt = NEVER;
    private double impairedAt = NEVER;
    private double impairedUntil = Double.NEGATIVE_INFINITY;
    private boolean hung;

    Server(Service service) {
        this.service = service;
        startedAt = service.now();
        loadedAt = startedAt + service.loadSeconds();
    }

    /** Goes on with the start. */
    void advance() {
        if (!listens() && hasLoaded() && service.admits(this)) {
            listensAt = service.now();
        }
    }

    /** Returns whether the server counts for the quorum that a joining member needs. */
    boolean hasLoaded() {
        return !hung && service.now() >= loadedAt;
    }

    public boolean listens() {
        return listensAt != NEVER;
    }

    /** Returns whether the server answers requests, if only slowly. */
    public boolean serves() {
        return listens() && !hung;
    }

    boolean answersWithin(double seconds) {
        return serves() && (!isImpaired() || seconds >= SLOW_SECONDS);
    }

    /** Stops the server for good, even during its start. It also ignores SIGTERM then. */
    public void hang() {
        impair(NEVER);
        hung = true;
    }

    /** Slows the answers for that long, which may be infinite. A server that still starts is not affected. */
    public void slowDown(double seconds) {
        if (serves()) {
            impair(service.now() + seconds);
        }
    }

    private void impair(double until) {
        impairedAt = isImpaired() ? impairedAt : service.now();
        impairedUntil = Math.max(impairedUntil, until);
    }

    public boolean hangs() {
        return hung;
    }

    /** Returns whether the server hangs or is slow. */
    public boolean isImpaired() {
        return service.now() < impairedUntil;
    }

    public double impairedAt() {
        return impairedAt;
    }

    /** Returns when the latest impairment ends or has ended. It is infinite if only the server's end cures it. */
    public double impairedUntil() {
        return impairedUntil;
    }

    /** Returns for how long the server had listened when its impairment began; negative if it had not. */
    public double secondsBeforeImpairment() {
        return impairedAt - listensAt;
    }
}
