package dev.fusebox.lab.sim.world;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.message.ProbeReplyProof;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.engine.RandomStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes an otherwise honest member lie: replaces its evidence about the targets, and repeats the lies. As a helper, the
 * member forges a dead target's reply, without a valid proof. It also claims that the target's host accepted the
 * connection, which needs no proof.
 */
final class LyingMember {
    private final SimMember member;
    private final Set<MemberId> about;
    private final boolean accuse;
    private final RandomStream random;
    private final Map<MemberId, Long> incarnations = new HashMap<>();
    private final Map<MemberId, Evidence> standing = new HashMap<>();
    private long sequence;
    private boolean honest;

    LyingMember(SimMember member, Set<MemberId> about, boolean accuse, RandomStream random) {
        this.member = member;
        this.about = Set.copyOf(about);
        this.accuse = accuse;
        this.random = random;
    }

    /** Records the incarnations in a received message, for later lies. */
    void onMessage(Message message, MemberId from) {
        if (message instanceof Message.Heartbeat beat && about.contains(from)) {
            incarnations.merge(from, beat.incarnation(), Math::max);
        } else if (message instanceof Evidence evidence) {
            incarnations.merge(evidence.subject(), evidence.incarnation(), Math::max);
        }
    }

    /** Returns the messages to send in place of the member's own message. */
    List<Message> distort(Message message) {
        return switch (message) {
            case Evidence evidence when evidence.observer().equals(member.id) -> List.of(falsified(evidence));
            case Message.Reliable reliable
            when reliable.payload() instanceof Evidence evidence
                    && evidence.observer().equals(member.id) ->
                List.of(new Message.Reliable(reliable.sequence(), reliable.floor(), falsified(evidence)));
            case HelpResult found when !accuse && !honest && about.contains(found.subject()) -> alive(found);
            default -> List.of(message);
        };
    }

    private List<Message> alive(HelpResult found) {
        ProbeReplyProof forged = new ProbeReplyProof("%016x".formatted(random.nextLong()));
        Message.ProbeReply reply = new Message.ProbeReply(found.nonce(), 0, forged);
        return List.of(
                new HelpResult(found.nonce(), found.subject(), HelpResult.Outcome.ANSWERED, Optional.of(reply)),
                new HelpResult(found.nonce(), found.subject(), HelpResult.Outcome.CANNOT_TELL, Optional.empty()));
    }

    /** Stops lying. Earlier lies stay valid until the member sends newer evidence; sequence numbers stay high. */
    void becomesHonest() {
        honest = true;
    }

    /** Returns an unsolicited lie about each target. */
    List<Evidence> lies(GroupEpoch groupEpoch) {
        List<Evidence> lies = new ArrayList<>();
        if (honest) {
            return lies;
        }
        about.stream().sorted().forEach(target -> {
            long incarnation = incarnations.getOrDefault(target, 0L);
            Evidence lie = lie(groupEpoch, target, incarnation);
            standing.put(target, lie);
            lies.add(lie);
        });
        return lies;
    }

    private Evidence falsified(Evidence said) {
        if (honest || !about.contains(said.subject())) {
            return numbered(said.groupEpoch(), said.subject(), said.incarnation(), said.statement());
        }
        // Repeat the current lie: with a new lie for each answer, two liars would answer each other forever.
        return Optional.ofNullable(standing.get(said.subject()))
                .filter(lie -> lie.groupEpoch().equals(said.groupEpoch()))
                .orElseGet(() -> lie(said.groupEpoch(), said.subject(), said.incarnation()));
    }

    private Evidence lie(GroupEpoch groupEpoch, MemberId target, long incarnation) {
        Evidence.Statement lie = accuse ? new Evidence.Vote(300_000, random.nextLong() >>> 1) : new Evidence.Vouch();
        return numbered(groupEpoch, target, incarnation, lie);
    }

    /** Builds evidence with a sequence number far above the member's own, because the highest number wins. */
    private Evidence numbered(GroupEpoch groupEpoch, MemberId target, long incarnation, Evidence.Statement statement) {
        sequence++;
        return new Evidence(groupEpoch, member.id, target, (1L << 32) + sequence, incarnation, statement);
    }
}
