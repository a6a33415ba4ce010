package dev.fusebox.core.member;

import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A member's own state, shared by its groups. Not thread-safe. */
public final class OwnState {
    /** How long to wait for a leave after a check failed: the kubelet runs preStop and sends SIGTERM concurrently. */
    static final long CHECK_GRACE_NANOS = Nanos.ofMillis(100);

    /** How long to wait after SIGTERM for the operator to report a planned exit. */
    static final long TERMINATION_GRACE_NANOS = Nanos.ofMillis(250);

    private final MemberAuthenticator identity;
    private final Session session;
    private final long incarnation;
    private final RandomGenerator random;
    private long lastStatement;
    private boolean leaving;
    private boolean applicationLeft;
    private Optional<RemovalReason> podEnd = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private Trigger failureTrigger = Trigger.NONE;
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

    ProbeReply answer(ProbeQuery query, List<GroupEpoch> burnt) {
        return new ProbeReply(query.nonce(), incarnation, ProbeReplyProof.NONE, burnt);
    }

    /** Starts the planned exit of the pod. Later failures of the application are ignored. */
    void leave() {
        leaving = true;
        failsAtNanos = Nanos.NEVER;
    }

    /** Returns whether the pod is terminating as planned. */
    public boolean leaving() {
        return leaving;
    }

    /** Starts the application's leave, during which its failures are ignored. Returns whether the leave is new. */
    boolean applicationLeaves() {
        boolean isNew = !leaving && !applicationLeft;
        applicationLeft = true;
        failsAtNanos = Nanos.NEVER;
        return isNew;
    }

    /** Ends the application's leave. Returns whether this member takes part again. */
    boolean applicationReturns() {
        boolean returns = applicationLeft && !leaving;
        applicationLeft = false;
        return returns;
    }

    boolean applicationLeft() {
        return applicationLeft;
    }

    /** Records the operator's report that this member's pod has failed or is gone. */
    void podEnded(RemovalReason how) {
        podEnd = Optional.of(how);
    }

    /** Returns whether the operator reported this member's pod as failed or gone. */
    public boolean hasPodEnded() {
        return podEnd.isPresent();
    }

    /** Returns whether the operator reported this member's pod as gone. */
    public boolean podDeleted() {
        return podEnd.equals(Optional.of(RemovalReason.POD_DELETED));
    }

    /** Returns the reason to notify for a removal. The end of the pod takes precedence over a change of the group. */
    public RemovalReason removalReason(RemovalReason given) {
        return podEnd.orElse(leaving ? RemovalReason.POD_ENDING : given);
    }

    /** Marks the application as failed at the given time, unless a leave arrives first. */
    void failUnlessLeaving(String reason, long atNanos) {
        if (!leaving && !applicationLeft && failure.isEmpty() && failsAtNanos == Nanos.NEVER) {
            pendingFailure = reason;
            failsAtNanos = atNanos;
        }
    }

    void applicationEnded() {
        if (!leaving && !applicationLeft && failure.isEmpty()) {
            fail(Trigger.PROCESS_ENDED, "lifeline closed");
        }
    }

    private void fail(Trigger trigger, String reason) {
        failure = Optional.of(reason);
        failureTrigger = trigger;
        failsAtNanos = Nanos.NEVER;
    }

    public Trigger failureTrigger() {
        return failureTrigger;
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
            fail(Trigger.UNHEALTHY, pendingFailure);
        }
        next.at(failsAtNanos);
    }
}
