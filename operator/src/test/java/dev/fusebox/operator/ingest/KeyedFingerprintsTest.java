package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.AgentMessage;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that the fingerprint in a status tells errors apart, and depends on a secret. */
class KeyedFingerprintsTest {
    private final RecordingListener hub = new RecordingListener();

    @Test
    void replicasWithOneKeyAgreeOnTheSameErrorAndTellOthersApart() {
        assertThat(keyed(replica(1), "ml/a", 7))
                .isEqualTo(keyed(replica(1), "ml/a", 7))
                .isNotEqualTo(keyed(replica(1), "ml/a", 8));
    }

    @Test
    void guessedErrorGivesAnotherFingerprintWithoutTheKeyOrInAnotherGroup() {
        assertThat(keyed(replica(1), "ml/a", 7)).isNotIn(7, keyed(replica(2), "ml/a", 7), keyed(replica(1), "ml/b", 7));
    }

    @Test
    void replicaWithoutASharedKeyKeepsOneOfItsOwn() {
        AgentListener alone = new KeyedFingerprints(hub, Optional::empty);

        assertThat(keyed(alone, "ml/a", 7)).isEqualTo(keyed(alone, "ml/a", 7)).isNotEqualTo(7);
    }

    @Test
    void otherMessagePassesUnchanged() {
        AgentMessage.Builder other = AgentMessage.newBuilder();
        other.getGroupBuilder();

        replica(1).onMessage("a", other.build());

        assertThat(hub.last).isEqualTo(other.build());
    }

    private AgentListener replica(int key) {
        return new KeyedFingerprints(hub, () -> Optional.of(new byte[] {(byte) key}));
    }

    private int keyed(AgentListener replica, String group, int fingerprint) {
        AgentMessage.Builder message = AgentMessage.newBuilder();
        message.getIdleBuilder().getFailureBuilder().getGroupEpochBuilder().setGroup(group);
        message.getIdleBuilder().getFailureBuilder().getTraitsBuilder().setFingerprint(fingerprint);
        replica.onMessage("a", message.build());
        return hub.last.getIdle().getFailure().getTraits().getFingerprint();
    }
}
