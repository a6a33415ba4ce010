package dev.fusebox.core.member;

import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A member's own state, shared by its groups. Not thread-safe. */
public final class OwnState {
    /**
     * How long to wait for a leave after a lifeline closed: the kubelet runs preStop and sends SIGTERM concurrently.
     */
    static final long LIFELINE_GRACE_NANOS = Nanos.ofMillis(100);

    /** How long to wait after SIGTERM for the operator to report a planned exit. */
    static final long TERMINATION_GRACE_NANOS = Nanos.ofMillis(250);

    private final MemberAuthenticator identity;
    private final Session session;
    private final long incarnation;
    private final RandomGenerator random;
    private long lastStatement;
    private boolean leaving;
    private Optional<String> failure = Optional.empty();
    private long failsAtNanos = Nanos.NEVER;
    private String pendingFailure = "";

    OwnState(MemberAuthenticator identity, Session session, long incarnation, RandomGenerator random) {
        this.identity = identity;
        this.session = session;
        this.incarnation = incarnation;
        this.random = random;
    }

    public MemberId id() {
        return identity.self();
    }

    public MemberAuthenticator identity() {
        return identity;
    }

    public Session session() {
        return session;
    }

    /** Returns the random generator. Not for nonces: peers may predict it. */
    public RandomGenerator random() {
        return random;
    }

    /** Returns the incarnation, which is sent for agents that still use it. Constant while the state file exists. */
    public long incarnation() {
        return incarnation;
    }

    public long nextStatement() {
        return ++lastStatement;
    }

    /** Returns a new nonce, above 0. */
    public long nonce() {
        return Math.max(1, identity.nonce(random) >>> 1);
    }

    public ProbeReply answer(ProbeQuery query) {
        return new ProbeReply(query.nonce(), incarnation, ProbeReplyProof.NONE);
    }

    /** Starts a planned exit. Later failures of the application are ignored. */
    void leave() {
        leaving = true;
        failsAtNanos = Nanos.NEVER;
    }

    public boolean leaving() {
        return leaving;
    }

    /** Marks the application as failed at the given time, unless a leave arrives first. */
    void failUnlessLeaving(String reason, long atNanos) {
        if (!leaving && failure.isEmpty() && failsAtNanos == Nanos.NEVER) {
            pendingFailure = reason;
            failsAtNanos = atNanos;
        }
    }

    void applicationIsBack() {
        failure = Optional.empty();
        failsAtNanos = Nanos.NEVER;
    }

    /** Returns the local failure, if any. */
    public Optional<String> failure() {
        return failure;
    }

    void advance(long nowNanos, EarliestDeadline next) {
        if (nowNanos >= failsAtNanos) {
            failure = Optional.of(pendingFailure);
            failsAtNanos = Nanos.NEVER;
        }
        next.at(failsAtNanos);
    }
}
