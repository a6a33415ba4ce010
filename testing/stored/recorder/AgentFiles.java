package recorder;

import static recorder.Reflection.call;
import static recorder.Reflection.create;
import static recorder.Reflection.field;
import static recorder.Reflection.get;
import static recorder.Reflection.type;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.ReadinessRule.Basis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets the agent's own classes write each file of its state folder, from the values in the agent's tests. */
final class AgentFiles {
    private AgentFiles() {}

    static void record(Path folder) throws Exception {
        state(folder);
        call(create("agent.restart.LedgerFile", folder), "write", get(type("agent.restart.LedgerFileTest"), "LEDGER"));
        Stream<?> rules = (Stream<?>) call(type("agent.wire.PodCodecTest"), "rules");
        call(create("agent.restart.RulesFile", folder), "write", rules.toList());
        identity(folder);
        call(create("agent.supervisor.AsideMark", Optional.of(folder)), "set");
        readiness(folder);
        Object aside = create("agent.supervisor.AsideMark", Optional.of(folder));
        call(aside, "setUntilRestart", true);
        call(aside, "setKnownToOperator", true);
        Object passes = create("agent.check.PassFile", Optional.of(folder));
        call(passes, "write", Optional.of(Instant.parse("2026-01-01T12:00:00.123Z")));
    }

    /** Adds the epoch of the roster file to the test's state, burnt by a supervisor's signal. */
    private static void state(Path folder) throws Exception {
        Object roster = call(type("agent.roster.RosterFile"), "read", folder.resolve("roster.json"), new MemberId("a"));
        Cause signal = Cause.newBuilder()
                .setKind(Cause.Kind.SIGNAL)
                .setOrigin("b")
                .setDetail("a member joined")
                .setTrigger(Cause.Trigger.JOINED)
                .build();
        Optional<?> cause = Optional.of(call(type("agent.wire.GroupCodec"), "decode", signal));
        Object state = get(type("agent.state.StateFileTest"), "STATE");
        Object fuses = get(state, "fuses");
        List<Object> epochs = new ArrayList<>((List<?>) get(fuses, "epochs"));
        epochs.add(create("core.fuse.PersistedEpochs$PersistedEpoch", roster, FuseState.BURNT, cause));
        Object more = create("core.fuse.PersistedEpochs", epochs, get(fuses, "tombstones"));
        call(
                create("agent.state.StateFile", folder),
                "write",
                create("core.member.PersistedState", get(state, "bootCounter"), get(state, "incarnation"), more));
    }

    /** Enrols an agent with the test's operator. */
    private static void identity(Path folder) throws Exception {
        Object test = create("agent.identity.CertificateEnrolmentTest");
        field(test, "folder").set(test, Files.createTempDirectory("identity"));
        field(test, "state").set(test, folder);
        call(test, "bringFiles");
        call(test, "start");
        call(get(test, "thread"), "run", Duration.ofMinutes(1));
    }

    private static void readiness(Path folder) throws Exception {
        Map<String, ?> rules = Map.of(
                "team/g", create("agent.readiness.Readiness$Rule", 4, Basis.FUSE),
                "team/server", create("agent.readiness.Readiness$Rule", 2, Basis.FUSE_AND_CONNECTIONS));
        call(create("agent.readiness.ReadinessFile", Optional.of(folder)), "write", rules);
    }
}
