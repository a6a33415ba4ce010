package dev.fusebox.agent.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.detect.GossipTable;
import dev.fusebox.core.detect.PathHeartbeat;
import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.proto.v1.PeerMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What agents of release 0.1.0-alpha send, one of each kind, written by such an agent: {@code testing/compat/record}. */
class ReleasedMessagesTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final GroupEpoch G = new GroupEpoch("team/group", 7);

    /** In the order of the file. */
    private static List<Message> meant() {
        BurnCause verdict = new BurnCause(
                BurnCause.Kind.VERDICT,
                Optional.of(VerdictKind.UNREACHABLE),
                List.of(A, B),
                A,
                "4 of 5 votes",
                true,
                Trigger.NONE);
        return List.of(
                new Message.Hello(1, A, B, new Session(3, -9), 12, 0),
                new Message.Heartbeat(1, 2, 8, true, -1),
                new Message.EpochList(List.of(new AdvertisedEpoch(G, 2, true)), true, true, -4, 1),
                new Message.EpochList(List.of(), false, false, 0, 9),
                evidence(new Evidence.Vote(1, 300_000, -7)),
                evidence(new Evidence.Vouch()),
                evidence(new Evidence.Withdrawal()),
                evidence(new Evidence.LossVote(1)).flood(),
                new Message.Reliable(9, 8, evidence(new Evidence.LossWithdrawal())),
                new Evidence(G, A, A, 4, 5, new Evidence.Acknowledgement(3)),
                new Message.Heartbeat(1, 2, 8, true, -1),
                new Message.EpochList(List.of(new AdvertisedEpoch(G, 2, true, List.of(-1L, 5L))), true, true, -4, 2),
                new Message.Reliable(1, 1, new Message.Burn(G, verdict)),
                new Message.Reliable(
                        2, 2, new Message.Burn(G, BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), A, "NaN in step 14"))),
                new Message.Reliable(3, 0, new Message.Leave(List.of(G), "scale-down")),
                new Message.Ack(0),
                new Message.ProbeQuery(A, B, -1, OptionalLong.empty()),
                new Message.ProbeQuery(A, B, -1, OptionalLong.of(0)),
                new Message.ProbeReply(-1, 3, ProbeReplyProof.NONE),
                new Message.HelpRequest(G, B, 9, 100, OptionalLong.of(4)),
                new Message.HelpResult(
                        9,
                        B,
                        Message.HelpResult.Outcome.ANSWERED,
                        Optional.of(new Message.ProbeReply(9, 1, ProbeReplyProof.NONE))),
                new Message.HelpResult(9, B, Message.HelpResult.Outcome.REFUSED, Optional.empty()),
                new Message.PathBeat(G, new PathHeartbeat(List.of(B, A))),
                new Message.Gossip(G, new GossipTable(List.of())),
                new Message.Gossip(
                        G, new GossipTable(List.of(new GossipTable.Entry(A, 0, 1), new GossipTable.Entry(B, 9, 7)))),
                new Message.HelpResult(9, B, Message.HelpResult.Outcome.CANNOT_TELL, Optional.empty()));
    }

    private static Evidence evidence(Evidence.Statement statement) {
        return new Evidence(G, A, B, 4, 5, statement);
    }

    static Stream<Arguments> recorded() throws IOException {
        try (InputStream file =
                Objects.requireNonNull(ReleasedMessagesTest.class.getResourceAsStream("/0.1.0-alpha/peer-messages"))) {
            List<String> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            List<Message> meant = meant();
            assertThat(lines).hasSameSizeAs(meant);
            return IntStream.range(0, lines.size()).mapToObj(i -> {
                String[] words = lines.get(i).split(" ", 2);
                return Arguments.of(words[1], HexFormat.of().parseHex(words[0]), meant.get(i));
            });
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recorded")
    void peerMessagesRecordedFromAnEarlierReleaseAreStillDecoded(String shown, byte[] sent, Message meant)
            throws IOException {
        assertThat(PeerCodec.decode(PeerMessage.parseFrom(sent))).contains(meant);
    }
}
