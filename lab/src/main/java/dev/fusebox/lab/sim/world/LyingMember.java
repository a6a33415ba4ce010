package dev.fusebox.lab.sim.world;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.message.Proof;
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
 * Speaks through a member that is otherwise honest: what it says about its targets is replaced, and said again and again. Asked as a
 * helper, it answers for a dead target, and cannot prove it; and it says that the target's host took the connection, which needs no
 * proof.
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

    /** What the member hears, for later use. */
    void onMessage(Message message, MemberId from) {
        if (message instanceof Message.Heartbeat beat && about.contains(from)) {
            incarnations.merge(from, beat.incarnation(), Math::max);
        } else if (message instanceof Evidence evidence) {
            incarnations.merge(evidence.subject(), evidence.incarnation(), Math::max);
        }
    }

    /** What others hear instead of that message of the member. */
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
        Proof forged = new Proof("%016x".formatted(random.nextLong()));
        Message.ProbeReply reply = new Message.ProbeReply(found.nonce(), 0, forged);
        return List.of(
                new HelpResult(found.nonce(), found.subject(), HelpResult.Outcome.ANSWERED, Optional.of(reply)),
                new HelpResult(found.nonce(), found.subject(), HelpResult.Outcome.ACCEPTED, Optional.empty()));
    }

    /** It lies no more. What it said stands until the member has something newer to say; only its numbers stay high. */
    void becomesHonest() {
        honest = true;
    }

    /** What it says about each target now, unasked. */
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
        // The lie that stands, once more: a new one for each of the member's answers would make two liars answer each
        // other for ever.
        return Optional.ofNullable(standing.get(said.subject()))
                .filter(lie -> lie.groupEpoch().equals(said.groupEpoch()))
                .orElseGet(() -> lie(said.groupEpoch(), said.subject(), said.incarnation()));
    }

    private Evidence lie(GroupEpoch groupEpoch, MemberId target, long incarnation) {
        Evidence.Statement lie = accuse ? new Evidence.Vote(1, 300_000, random.nextLong() >>> 1) : new Evidence.Vouch();
        return numbered(groupEpoch, target, incarnation, lie);
    }

    /** Far above the member's own numbers: the newest wins. */
    private Evidence numbered(GroupEpoch groupEpoch, MemberId target, long incarnation, Evidence.Statement statement) {
        sequence++;
        return new Evidence(groupEpoch, member.id, target, (1L << 32) + sequence, incarnation, statement);
    }
}
