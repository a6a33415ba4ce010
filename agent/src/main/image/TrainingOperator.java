import com.google.protobuf.ByteString;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.Pem;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.ExitAnswer;
import dev.fusebox.proto.v1.ExitAnswerOffer;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.IdentityGrpc;
import dev.fusebox.proto.v1.OperatorAck;
import dev.fusebox.proto.v1.OperatorIngestGrpc;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.RestartRule;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import io.grpc.Server;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Stands for the operator in the script train, and is no part of the image. It certifies the pod that a token names,
 * and begins an epoch whenever three supervisors wait for one. It listens on loopback, writes its authority to the file
 * in its argument, and prints its port.
 */
public final class TrainingOperator {
    private static final String DOMAIN = "cluster.local";
    private static final String GROUP = "train/train";
    private static final int PODS = 3;
    private static final Duration LIFE = Duration.ofDays(1);

    /** Longer than a stall of a busy machine, so that only a refused connection brings a verdict. */
    private static final int PATIENCE_MILLISECONDS = 60_000;

    private final CertificateAuthority authority = CertificateAuthority.create(DOMAIN, Instant.now(), LIFE);
    private final Map<String, Attachment> pods = new TreeMap<>();
    private Roster roster = Roster.getDefaultInstance();

    public static void main(String[] arguments) throws IOException, InterruptedException {
        TrainingOperator operator = new TrainingOperator();
        Server server = operator.listen();
        Files.writeString(Path.of(arguments[0]), Pem.encode(operator.authority.certificate()));
        System.out.println("port " + server.getPort());
        server.awaitTermination(1, TimeUnit.HOURS);
    }

    private Server listen() throws IOException {
        KeyPair keys = Credential.newKeys();
        X509Certificate own = authority.issue(SpiffeId.ofOperator(DOMAIN), keys.getPublic(), Instant.now(), LIFE);
        return NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .sslContext(GrpcSslContexts.configure(SslContextBuilder.forServer(keys.getPrivate(), own))
                        .trustManager(authority.certificate())
                        .clientAuth(ClientAuth.OPTIONAL)
                        .build())
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .addService(new Enrolment())
                .addService(new OperatorIngestGrpc.OperatorIngestImplBase() {
                    @Override
                    public StreamObserver<AgentMessage> attach(StreamObserver<OperatorMessage> out) {
                        // With a handler, a message to a killed agent is dropped instead of throwing.
                        ((ServerCallStreamObserver<OperatorMessage>) out).setOnCancelHandler(() -> {});
                        return new Attachment(out);
                    }
                })
                .build()
                .start();
    }

    private long epoch() {
        return roster.getGroupEpoch().getEpoch();
    }

    private void beginEpoch() {
        Roster.Builder next = Roster.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup(GROUP).setEpoch(epoch() + 1))
                .setRevision(1)
                .setProtocolVersion(1)
                .setFate(Fate.NOTIFY)
                .setRestartRule(RestartRule.newBuilder().setMaxActions(1).setWindowSeconds(600))
                .setDetection(Detection.newBuilder()
                        .setSuspicionTimeoutMilliseconds(PATIENCE_MILLISECONDS)
                        .setUnresponsiveTimeoutMilliseconds(PATIENCE_MILLISECONDS)
                        .setRefusedTimeoutMilliseconds(0)
                        .setStartupGraceSeconds(600)
                        .setHangReportAfterSeconds(600));
        if (epoch() > 0) {
            next.setBlame(Blame.newBuilder().setEpoch(epoch()).setCause("CommandFailed"))
                    .setFirstError(FirstError.newBuilder()
                            .setEpoch(epoch())
                            .setPodName("pod2")
                            .setError(CommandError.newBuilder().setExitCode(1).addLines("an error")));
        }
        for (Attachment pod : pods.values()) {
            next.addMembersBuilder()
                    .setId(pod.hello.getMember())
                    .setName(pod.hello.getPodName())
                    .setNode(pod.hello.getNode())
                    .setAddress(pod.hello.getPeerAddress() + ":" + pod.hello.getPeerPort())
                    .setTls(pod.hello.getPeerTls())
                    .setJoinedRevision(1);
        }
        roster = next.build();
        pods.values().forEach(pod -> pod.send(message().setRoster(roster)));
    }

    private static OperatorMessage.Builder message() {
        return OperatorMessage.newBuilder();
    }

    private final class Enrolment extends IdentityGrpc.IdentityImplBase {
        @Override
        public void certify(CertificateRequest request, StreamObserver<CertificateReply> reply) {
            try {
                PublicKey key = KeyFactory.getInstance("EC")
                        .generatePublic(
                                new X509EncodedKeySpec(request.getPublicKey().toByteArray()));
                SpiffeId pod = SpiffeId.of(DOMAIN, new SpiffeId.Pod("train", "default", request.getToken()));
                reply.onNext(CertificateReply.newBuilder()
                        .setCertificate(encoded(authority.issue(pod, key, Instant.now(), LIFE)))
                        .addAuthorities(encoded(authority.certificate()))
                        .build());
                reply.onCompleted();
            } catch (GeneralSecurityException unusable) {
                reply.onError(unusable);
            }
        }

        private static ByteString encoded(X509Certificate certificate) throws GeneralSecurityException {
            return ByteString.copyFrom(certificate.getEncoded());
        }
    }

    /** One agent's stream. An agent that attaches again replaces it. */
    private final class Attachment implements StreamObserver<AgentMessage> {
        private final StreamObserver<OperatorMessage> out;
        private AgentHello hello = AgentHello.getDefaultInstance();
        private SupervisorReports supervisors = SupervisorReports.getDefaultInstance();

        Attachment(StreamObserver<OperatorMessage> out) {
            this.out = out;
        }

        @Override
        public void onNext(AgentMessage message) {
            synchronized (pods) {
                if (message.hasHello()) {
                    greet(message.getHello());
                } else if (message.hasIdle()) {
                    supervisors = message.getIdle().getSupervisors();
                } else if (message.hasExitQuestion()) {
                    long number = message.getExitQuestion().getNumber();
                    send(message().setExitAnswer(ExitAnswer.newBuilder().setNumber(number)));
                } else if (message.getGroup().getFuse() == FuseState.BURNT) {
                    send(message().setAck(OperatorAck.getDefaultInstance()));
                    reportLostPods();
                }
                if (pods.size() == PODS && pods.values().stream().allMatch(Attachment::waitsForNextEpoch)) {
                    beginEpoch();
                }
            }
        }

        private void greet(AgentHello first) {
            hello = first;
            supervisors = first.getSupervisors();
            pods.put(first.getMember(), this);
            send(message().setAck(OperatorAck.newBuilder().setHardLeases(true)));
            send(message().setExitAnswerOffer(ExitAnswerOffer.newBuilder().setPodMayFinish(true)));
            send(message()
                    .setReadiness(ReadinessRule.newBuilder().setGroup(GROUP).setFullSize(PODS)));
            send(message().setAdvice(RunAdvice.newBuilder().setFailWithRank(true)));
            send(message().setBarrier(BarrierStatus.newBuilder().setGroup(GROUP).setWaitingFor("the other pods")));
            if (epoch() > 0) {
                send(message().setRoster(roster));
            }
        }

        private void reportLostPods() {
            roster.getMembersList().stream()
                    .filter(member -> !pods.containsKey(member.getId()))
                    .forEach(member -> send(message()
                            .setFact(ReportedFact.newBuilder()
                                    .setGroupEpoch(roster.getGroupEpoch())
                                    .setMember(member.getId())
                                    .setKind(ReportedFact.Kind.POD_FAILED))));
        }

        private boolean waitsForNextEpoch() {
            return supervisors.getReportsList().stream()
                    .anyMatch(each -> each.getState() == SupervisorReport.State.WAITING && each.getEpoch() == epoch());
        }

        private void send(OperatorMessage.Builder message) {
            out.onNext(message.build());
        }

        @Override
        public void onError(Throwable lost) {
            synchronized (pods) {
                pods.remove(hello.getMember(), this);
            }
        }

        @Override
        public void onCompleted() {}
    }
}
