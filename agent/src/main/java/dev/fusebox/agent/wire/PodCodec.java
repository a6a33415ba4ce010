package dev.fusebox.agent.wire;

import com.google.protobuf.ByteString;
import dev.fusebox.agent.pod.ApplicationCheck;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.agent.pod.RestartRule;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.Roster;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Codec for pod rules and restart orders. Decoding throws {@link IllegalArgumentException} on anything out of range. A
 * roster without a restart rule allows no restart, and an unknown fate causes none.
 */
public final class PodCodec {
    /** A day. A longer grace counts as this one. */
    public static final int MAX_GRACE_MILLISECONDS = 86_400_000;

    private PodCodec() {}

    /** Returns the longest grace of the supervisors of a roster's members. */
    public static int longestGraceMilliseconds(Roster wire) {
        return Math.clamp(wire.getLongestGraceMilliseconds(), 0, MAX_GRACE_MILLISECONDS);
    }

    /** Returns a roster message that holds only the pod rules. */
    public static Roster encode(PodRules rules) {
        RestartRule restart = rules.restart();
        Roster.Builder wire = Roster.newBuilder()
                .setGroupEpoch(GroupCodec.encode(rules.groupEpoch()))
                .setFate(rules.restartsContainers() ? Fate.RESTART_CONTAINERS : Fate.NOTIFY)
                .setRestartRule(dev.fusebox.proto.v1.RestartRule.newBuilder()
                        .setAllowed(restart.allowed())
                        .setDelayMilliseconds(restart.delayMilliseconds())
                        .setMaxActions(restart.maxActions())
                        .setWindowSeconds(restart.windowSeconds()));
        rules.application().ifPresent(check -> wire.setApplication(encode(check)));
        return wire.build();
    }

    /** Extracts the pod rules from a roster message. */
    public static PodRules decode(Roster wire) {
        return new PodRules(
                GroupCodec.decode(wire.getGroupEpoch()),
                wire.getFate() == Fate.RESTART_CONTAINERS,
                wire.hasRestartRule() ? decode(wire.getRestartRule()) : RestartRule.FORBIDDEN,
                wire.hasApplication() ? Optional.of(decode(wire.getApplication())) : Optional.empty());
    }

    static RestartOrder decode(dev.fusebox.proto.v1.RestartOrder wire) {
        return new RestartOrder(
                FieldValidator.id("order id", wire.getId()),
                FieldValidator.member(wire.getMember()),
                FieldValidator.text("reason", wire.getReason(), FieldValidator.MAX_TEXT_LENGTH));
    }

    private static RestartRule decode(dev.fusebox.proto.v1.RestartRule wire) {
        return new RestartRule(
                wire.getAllowed(), wire.getDelayMilliseconds(), wire.getMaxActions(), wire.getWindowSeconds());
    }

    private static dev.fusebox.proto.v1.ApplicationCheck encode(ApplicationCheck check) {
        dev.fusebox.proto.v1.ApplicationCheck.Builder wire = dev.fusebox.proto.v1.ApplicationCheck.newBuilder()
                .setPeriodMilliseconds(check.periodMilliseconds())
                .setTimeoutMilliseconds(check.timeoutMilliseconds())
                .setFailureThreshold(check.failureThreshold());
        return switch (check.kind()) {
            case ApplicationCheck.HttpGet get ->
                wire.setHttpGet(dev.fusebox.proto.v1.ApplicationCheck.HttpGet.newBuilder()
                                .setPath(get.path())
                                .setPort(get.port()))
                        .build();
            case ApplicationCheck.TcpPort tcp ->
                wire.setTcpPort(tcp.port())
                        .setTcpSend(ByteString.copyFrom(tcp.send(), StandardCharsets.ISO_8859_1))
                        .addAllTcpExpect(tcp.expect().stream()
                                .map(text -> ByteString.copyFrom(text, StandardCharsets.ISO_8859_1))
                                .toList())
                        .build();
            case ApplicationCheck.GrpcPort grpc -> wire.setGrpcPort(grpc.port()).build();
            case ApplicationCheck.Progress progress -> wire.setProgress(true).build();
        };
    }

    private static ApplicationCheck decode(dev.fusebox.proto.v1.ApplicationCheck wire) {
        ApplicationCheck.Kind kind = switch (wire.getKindCase()) {
            case HTTP_GET ->
                new ApplicationCheck.HttpGet(
                        wire.getHttpGet().getPath(), wire.getHttpGet().getPort());
            case TCP_PORT ->
                new ApplicationCheck.TcpPort(
                        wire.getTcpPort(),
                        wire.getTcpSend().toString(StandardCharsets.ISO_8859_1),
                        wire.getTcpExpectList().stream()
                                .map(bytes -> bytes.toString(StandardCharsets.ISO_8859_1))
                                .toList());
            case GRPC_PORT -> new ApplicationCheck.GrpcPort(wire.getGrpcPort());
            case PROGRESS -> {
                if (!wire.getProgress()) {
                    throw FieldValidator.unknown("application check");
                }
                yield new ApplicationCheck.Progress();
            }
            // A newer kind of check arrives as not set. Refusing it is better than silently skipping the check.
            case KIND_NOT_SET -> throw FieldValidator.unknown("application check");
        };
        return new ApplicationCheck(
                kind, wire.getPeriodMilliseconds(), wire.getTimeoutMilliseconds(), wire.getFailureThreshold());
    }
}
