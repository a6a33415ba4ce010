package dev.fusebox.agent.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import dev.fusebox.agent.Recording;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.detect.GossipTable;
import dev.fusebox.core.detect.PathHeartbeat;
import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.ClockReading;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.Hindrance;
import dev.fusebox.core.hang.LifeSign;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.RankActivity;
import dev.fusebox.core.hang.Vitals;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.proto.v1.PeerMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What agents of release 0.6.0 send, one of each kind, written by such an agent: {@code testing/stored/record}. */
class ReleasedMessagesTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final GroupEpoch G = new GroupEpoch("team/group", 7);
    private static final ProbeReplyProof PROOF = ProbeReplyProof.of(new byte[] {1, 2, 3});

    /** In the order of the file. */
    private static List<Message> meant() {
        BurnCause cause = new BurnCause(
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
                new Evidence(G, A, B, 4, 5, new Evidence.Vote(300_000, -7)),
                new Evidence(G, A, B, 4, 5, new Evidence.Vouch()),
                new Evidence(G, A, B, 4, 5, new Evidence.Withdrawal()),
                new Evidence(G, A, B, 4, 5, new Evidence.LossVote()).flood(),
                new Message.Reliable(9, 8, new Evidence(G, A, B, 4, 5, new Evidence.LossWithdrawal())),
                new Message.EpochList(List.of(new AdvertisedEpoch(G, 2, true, List.of(-1L, 5L))), true, true, -4, 2),
                new Message.Reliable(1, 1, new Message.Burn(G, cause)),
                new Message.Reliable(
                        2, 2, new Message.Burn(G, BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), A, "NaN in step 14"))),
                new Message.Reliable(
                        2,
                        2,
                        new Message.Burn(
                                G,
                                BurnCause.hang(
                                        List.of(B), A, "why", Optional.of(new BurnCause.Lifeless("a.py:1", 40, 20))))),
                new Message.Reliable(3, 0, new Message.Leave(List.of(G), "scale-down")),
                new Message.Reliable(4, 0, new Message.Return(List.of(G))),
                new Message.ProbeQuery(A, B, -1, OptionalLong.empty(), List.of(G)),
                new Message.ProbeReply(-1, 3, PROOF, List.of(G)),
                new Message.Ack(0),
                new Message.WitnessRequest(G, -5, 2, 10, 30_000),
                new Message.Reliable(1, 1, new Message.Leave(List.of(G), "done", true)),
                new Message.WitnessAnswer(G, -5),
                new Message.ProgressStatus(G, A, 1, Progress.UNKNOWN, PauseHistory.Pause.NONE, List.of()),
                new Message.ProgressStatus(
                        G,
                        A,
                        2,
                        new Progress(
                                Progress.State.MEMBER_HANGS,
                                OptionalLong.of(0),
                                Optional.of(new Hang(
                                        42,
                                        List.of(B),
                                        "why",
                                        new Diagnosis("x", List.of("a", "b", ""), List.of("c".repeat(3_000))),
                                        List.of(new Hang.HungProcess(B, 19, 412, "data.py:88"))))),
                        new PauseHistory.Pause(List.of(A), 9),
                        List.of("side")),
                new Message.ProgressStatus(
                        G,
                        A,
                        3,
                        new Progress(
                                Progress.State.NO_MEMBER_NAMED,
                                OptionalLong.empty(),
                                Optional.of(new Hang(42, List.of(), "All wait.", Diagnosis.NONE)),
                                new ClockReading(
                                        Optional.of(new ClockReading.Work(9, 0)),
                                        true,
                                        1,
                                        2,
                                        3,
                                        4,
                                        5,
                                        true,
                                        new Hindrance(Hindrance.Kind.BLIND, "No rank reports."))),
                        PauseHistory.Pause.NONE,
                        List.of()),
                new Message.ActivityReports(
                        G,
                        List.of(new Activity(
                                A,
                                Activity.Signal.STEADY,
                                1,
                                2,
                                3,
                                Activity.Role.TIED,
                                true,
                                OptionalLong.of(4),
                                new PauseHistory(6, 7),
                                new Diagnosis("x", List.of(), List.of()),
                                8,
                                true,
                                RankActivity.NONE,
                                new Vitals(130_000, 7_200_000, 900_000, LifeSign.SAVE)))),
                new Message.ProbeQuery(A, B, -1, OptionalLong.empty()),
                new Message.ProbeQuery(A, B, -1, OptionalLong.of(0)),
                new Message.ProbeReply(-1, 3, PROOF),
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
                new Message.HelpResult(9, B, Message.HelpResult.Outcome.CANNOT_TELL, Optional.empty()),
                new Message.HelpResult(9, B, Message.HelpResult.Outcome.CANNOT_TELL, Optional.empty()));
    }

    static Stream<Arguments> recorded() throws IOException {
        List<String> lines = Files.readAllLines(Recording.MESSAGES.resolve("peer"));
        List<Message> meant = meant();
        assertThat(lines).hasSameSizeAs(meant);
        return IntStream.range(0, lines.size()).mapToObj(i -> {
            String[] words = lines.get(i).split(" ", 2);
            return Arguments.of(words[1], HexFormat.of().parseHex(words[0]), meant.get(i));
        });
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recorded")
    void peerMessageOfTheLastReleaseIsDecoded(String shown, byte[] sent, Message meant) throws IOException {
        assertThat(PeerCodec.decode(PeerMessage.parseFrom(sent))).contains(meant);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recorded")
    void peerMessageIsSentWithEveryFieldThatTheLastReleaseReads(String shown, byte[] sent, Message meant)
            throws IOException {
        assertThat(withoutUnreadFields(PeerCodec.encode(meant)))
                .isEqualTo(withoutUnreadFields(PeerMessage.parseFrom(sent)));
    }

    /**
     * Of a vouch, 0.6.0 reads only the asker. Without that field it takes the vouch for a withdrawal. It also ignores
     * a helper's claim that the subject's host has accepted a connection. Without a straggler and the samples
     * behind it, 0.6.0 names none.
     */
    private static PeerMessage withoutUnreadFields(PeerMessage message) {
        if (message.hasHelpResult()) {
            return message.toBuilder()
                    .setHelpResult(
                            message.getHelpResult().toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()))
                    .build();
        }
        PeerMessage.Builder read = message.toBuilder();
        if (message.hasProgressStatus()) {
            read.getProgressStatusBuilder().getProgressBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance());
        }
        if (message.hasActivityReports()) {
            read.getActivityReportsBuilder()
                    .getReportsBuilderList()
                    .forEach(report -> report.setUnknownFields(UnknownFieldSet.getDefaultInstance()));
        }
        if (!message.getEvidence().hasVouch()) {
            return read.build();
        }
        read.getEvidenceBuilder()
                .getVouchBuilder()
                .clear()
                .setAsker(message.getEvidence().getVouch().getAsker());
        return read.build();
    }
}
