package dev.fusebox.operator.ingest;

import dev.fusebox.identity.SpiffeId;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.OperatorAck;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Refusal;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.function.LongSupplier;

/** One agent's stream. The first message must identify the agent; the others are validated, counted and passed on. */
final class AgentSession implements StreamObserver<AgentGrpcMethods.Incoming> {
    private final Sessions sessions;
    private final AgentSendQueue sendQueue;
    private final LongSupplier clock;
    private final CallerIdentity caller;
    private final MessageRateLimit rateLimit;
    private volatile Optional<String> uid = Optional.empty();
    private volatile boolean over;

    /** What a session needs of the gateway. */
    interface Sessions {
        /** Registers the agent's stream, replacing an older one, or returns a refusal. */
        Optional<Refusal> admit(String uid, AgentSession session);

        void leave(String uid, AgentSession session);

        AgentListener listener();

        /** Counts a dropped message. Too many lead to a call of {@link #dismissed}. */
        void dropped(String uid, DropReason reason);

        /** Returns the refusal to send on overload. */
        Refusal noRoom();
    }

    /** Creates a session that waits for the hello. */
    AgentSession(Sessions sessions, AgentSendQueue sendQueue, CallerIdentity caller, LongSupplier clock) {
        this.sessions = sessions;
        this.sendQueue = sendQueue;
        this.caller = caller;
        this.clock = clock;
        this.rateLimit = new MessageRateLimit(clock.getAsLong());
    }

    /** Returns whether the caller uses TLS without a certificate, which is allowed only for requesting one. */
    boolean lacksCertificate() {
        return caller.tls() && caller.certified().isEmpty();
    }

    void push(OperatorMessage message) {
        sendQueue.offer(message);
    }

    /** Closes this stream because a newer stream of the same agent replaces it. */
    void replaced() {
        over = true;
        uid = Optional.empty();
        caller.connection().ended(this);
        sendQueue.close(Status.ABORTED.withDescription("a newer stream of this agent took over"));
    }

    /** Disconnects the agent with a refusal that says when and where to retry. */
    void dismissed(Refusal refusal, Status status) {
        sendQueue.refuse(OperatorMessage.newBuilder().setRefusal(refusal).build(), status);
        gone();
    }

    @Override
    public void onNext(AgentGrpcMethods.Incoming incoming) {
        if (over) {
            return;
        }
        switch (incoming) {
            case AgentGrpcMethods.Incoming.Unreadable unreadable -> drop(unreadable.why());
            case AgentGrpcMethods.Incoming.Read read ->
                handle(MessageCheck.printable(NewerMessages.withoutUnsupportedGroups(read.message())));
        }
    }

    private void handle(AgentMessage message) {
        if (uid.isPresent() && NewerMessages.isUnsupported(message)) {
            drop(rateLimit.tryAcquire(clock.getAsLong()) ? DropReason.UNSUPPORTED : DropReason.TOO_FAST);
            return;
        }
        Optional<String> fault = MessageCheck.fault(message);
        if (fault.isPresent()) {
            drop(DropReason.MALFORMED);
            if (uid.isEmpty()) {
                over = true;
                sendQueue.close(Status.INVALID_ARGUMENT.withDescription(
                        "the operator refuses this agent's first message: " + fault.get()));
            }
            return;
        }
        if (!rateLimit.tryAcquire(clock.getAsLong())) {
            drop(DropReason.TOO_FAST);
            return;
        }
        if (message.getGroup().getFuse() == FuseState.BURNT || message.getIdle().getContactRequestsCount() > 0) {
            acknowledge();
        }
        Optional<String> sender = uid;
        if (over) {
            // Another thread has just ended the session and cleared the UID, so this is not a first message.
            return;
        }
        if (sender.isEmpty()) {
            handleHello(message);
        } else if (message.hasHello()) {
            drop(DropReason.MALFORMED);
        } else if (!sessions.listener().onMessage(sender.get(), message)) {
            // The agent would not repeat a dropped report. After a disconnect it sends its whole state again.
            drop(DropReason.NO_ROOM);
            dismissed(sessions.noRoom(), Status.RESOURCE_EXHAUSTED.withDescription("the operator is overloaded"));
        }
    }

    @Override
    public void onError(Throwable broken) {
        sendQueue.ended();
        gone();
    }

    @Override
    public void onCompleted() {
        sendQueue.close(Status.CANCELLED.withDescription("the agent ended the stream"));
        gone();
    }

    private void handleHello(AgentMessage message) {
        if (!message.hasHello()) {
            drop(DropReason.STRANGER);
            over = true;
            sendQueue.close(Status.INVALID_ARGUMENT.withDescription(
                    "the operator refuses this agent's first message: it must be a hello"));
            return;
        }
        // The certificate and the source address take precedence over the claims in the hello.
        String address = message.getHello().getPeerAddress();
        AgentHello hello = message.getHello().toBuilder()
                .setPeerAddress(address.equals(caller.address()) ? address : "")
                .setPeerTls(caller.certified().isPresent() && message.getHello().getPeerTls())
                .build();
        String claimed = hello.getMember();
        if (caller.certified()
                .flatMap(SpiffeId::pod)
                .filter(pod -> !pod.uid().equals(claimed) || !pod.namespace().equals(hello.getNamespace()))
                .isPresent()) {
            drop(DropReason.STRANGER);
            over = true;
            sendQueue.close(Status.PERMISSION_DENIED.withDescription(
                    "this agent's certificate is for another pod; check FUSEBOX_POD_UID and FUSEBOX_NAMESPACE"));
            return;
        }
        caller.connection().accepted(this);
        Optional<Refusal> refusal = sessions.admit(claimed, this);
        if (refusal.isPresent()) {
            dismissed(
                    refusal.get(),
                    Status.UNAVAILABLE.withDescription(refusal.get().getReason()));
            return;
        }
        uid = Optional.of(claimed);
        acknowledge();
        if (!sessions.listener().attached(hello)) {
            drop(DropReason.NO_ROOM);
            dismissed(sessions.noRoom(), Status.RESOURCE_EXHAUSTED.withDescription("the operator is overloaded"));
        }
    }

    /** Tells the agent that this operator is alive, once its hello is accepted. From any thread. */
    void acknowledge() {
        if (uid.isPresent()) {
            sendQueue.offer(OperatorMessage.newBuilder()
                    .setAck(OperatorAck.newBuilder().setHardLeases(true))
                    .build());
        }
    }

    private void drop(DropReason reason) {
        sessions.dropped(uid.orElse(""), reason);
    }

    private void gone() {
        over = true;
        caller.connection().ended(this);
        Optional<String> was = uid;
        uid = Optional.empty();
        was.ifPresent(id -> sessions.leave(id, this));
    }
}
