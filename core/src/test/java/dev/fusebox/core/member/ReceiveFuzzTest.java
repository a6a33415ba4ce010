package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.EPOCH;
import static dev.fusebox.core.member.LoneMember.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.EpochList;
import dev.fusebox.core.message.Message.HelpRequest;
import dev.fusebox.core.message.Message.ProbeQuery;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Whatever peers and strangers send, whenever, and whatever breaks meanwhile: nothing is thrown; and what is refused is counted and
 * changes nothing that can be seen. The inputs beside this test run with every build; see docs/develop/fuzzing.md for more.
 */
class ReceiveFuzzTest {
    /** Longer sequences find nothing that two sequences of this length do not. */
    private static final int MAX_EVENTS = 64;

    private static final MemberId STRANGER = new MemberId("stranger");
    private static final List<GroupEpoch> EPOCHS =
            List.of(EPOCH, EPOCH, EPOCH, new GroupEpoch("g", 2), new GroupEpoch("other", 1));
    private static final Set<MetricCounter> REFUSALS = EnumSet.of(
            MetricCounter.DROPPED_MALFORMED,
            MetricCounter.DROPPED_STRANGER,
            MetricCounter.DROPPED_UNKNOWN_GROUP,
            MetricCounter.DROPPED_WRONG_EPOCH,
            MetricCounter.DROPPED_STALE,
            MetricCounter.DROPPED_OUT_OF_RANGE,
            MetricCounter.DROPPED_UNPROVEN);

    /** The group is a full mesh. */
    @FuzzTest(maxDuration = "2m")
    void fuzzedMessagesNeverCrashAMemberOfASmallGroup(FuzzedDataProvider data) {
        tell(data, 4);
    }

    /** Statements are flooded. */
    @FuzzTest(maxDuration = "2m")
    void fuzzedMessagesNeverCrashAMemberOfALargeGroup(FuzzedDataProvider data) {
        tell(data, 66);
    }

    private static void tell(FuzzedDataProvider data, int members) {
        MemberAuthenticator identity = data.consumeBoolean() ? MemberAuthenticator.insecure(SELF) : strict();
        LoneMember lone = LoneMember.formed(members, identity);
        List<MemberId> known = new ArrayList<>(List.of(SELF, STRANGER));
        lone.view().members().stream()
                .map(m -> m.member().id())
                .filter(id -> !id.equals(SELF))
                .limit(6)
                .forEach(known::add);
        for (int events = 0; events < MAX_EVENTS && data.remainingBytes() > 0; events++) {
            FuzzedMessages messages = new FuzzedMessages(data, known, EPOCHS, askedNonces(lone));
            MemberId memberId = messages.member();
            switch (data.consumeInt(0, 15)) {
                case 0 -> lone.run(data.consumeInt(0, 1_500));
                case 1 -> lone.stall(data.consumeInt(0, 1_000));
                case 2 -> lone.talking.remove(memberId);
                case 3 -> lone.give(new Input.StreamClosed(memberId));
                case 4 -> lone.give(new Input.StreamOpened(memberId));
                default -> receive(lone, memberId, messages.message());
            }
        }
        lone.run(2_000);
    }

    private static void receive(LoneMember lone, MemberId from, Message message) {
        settle(lone);
        GroupView before = lone.view();
        List<Effect> effects = lone.give(new Input.Received(from, message));
        boolean refused = effects.stream().anyMatch(e -> e instanceof Effect.Count c && REFUSALS.contains(c.counter()));
        if (refused) {
            assertThat(effects)
                    .as("effects of %s from %s", message, from)
                    .allMatch(e -> e instanceof Effect.Count
                            || e instanceof Effect.Drop
                            || (e instanceof Effect.Send send && send.message() instanceof Message.Ack));
            assertThat(lone.view()).as("after %s from %s", message, from).isEqualTo(before);
        }
    }

    /** Runs all due timers, so that later effects can only come from the message. */
    private static void settle(LoneMember lone) {
        for (int i = 0; i < MAX_EVENTS && !lone.give(new Input.TimerFired()).isEmpty(); i++) {
            // Repeat: a round that has just ended may start another.
        }
    }

    /** Returns the nonces of the member's recent requests. */
    private static List<Long> askedNonces(LoneMember lone) {
        List<Long> nonces = new ArrayList<>();
        for (LoneMember.Sent sent : lone.log.subList(Math.max(0, lone.log.size() - MAX_EVENTS), lone.log.size())) {
            switch (sent.effect()) {
                case Effect.SendFreshProbe probe -> nonces.add(probe.query().nonce());
                case Effect.ConnectProbe connectProbe -> nonces.add(connectProbe.nonce());
                case Effect.Send send -> {
                    switch (send.message()) {
                        case ProbeQuery query -> nonces.add(query.nonce());
                        case HelpRequest request -> nonces.add(request.nonce());
                        case EpochList list -> nonces.add(list.nonce());
                        default -> {}
                    }
                }
                default -> {}
            }
        }
        return nonces;
    }

    /** Only one proof convinces, and a message may carry it. */
    private static MemberAuthenticator strict() {
        return new MemberAuthenticator() {
            private static final ProbeReplyProof RIGHT = ProbeReplyProof.of(new byte[] {1});

            @Override
            public MemberId self() {
                return SELF;
            }

            @Override
            public boolean isAnswerOf(RosterMember subject, Message.ProbeReply reply) {
                return reply.proof().equals(RIGHT);
            }
        };
    }
}
