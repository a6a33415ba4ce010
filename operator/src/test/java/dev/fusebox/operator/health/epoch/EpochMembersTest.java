package dev.fusebox.operator.health.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.VirtualCluster;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.ApplicationCheck;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.RestartRule;
import dev.fusebox.proto.v1.Roster;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an epoch's members are told about what may be done to them. */
class EpochMembersTest {
    private static final Collection<PodFact> PODS =
            new VirtualCluster().pods(2).pods.values();
    private static final String FIRST = VirtualCluster.uid(0);
    private static final String SECOND = VirtualCluster.uid(1);

    private static RemediationPolicy policy(Mode mode, int maxActions, String... pauses) {
        return new TestingPolicy(mode)
                .delayMilliseconds(1_500)
                .maxActions(maxActions)
                .windowSeconds(600)
                .paused(pauses)
                .policy();
    }

    private static GroupSpec spec(Fate fate, RemediationPolicy policy, Optional<ApplicationCheck> application) {
        return new TestingSpec()
                .fate(fate)
                .policy(policy)
                .application(application)
                .spec();
    }

    private static EpochMembers members(RemediationPolicy policy) {
        return EpochMembers.first(1, notify(policy), PODS);
    }

    private static GroupSpec notify(RemediationPolicy policy) {
        return spec(Fate.NOTIFY, policy, Optional.empty());
    }

    private static Roster sent(EpochMembers members, String receiver) {
        members.markSent(receiver);
        return members.roster(!members.mayRestart(receiver)).getRoster();
    }

    @Test
    void memberGettingACertificateProducesANewRosterRevisionWithTls() {
        EpochMembers members = members(policy(Mode.OBSERVE, 4));
        Roster before = sent(members, FIRST);

        members.revise(
                PODS.stream()
                        .map(pod -> pod.listening(pod.address(), 7946, pod.uid().equals(SECOND)))
                        .toList(),
                Set.of());

        assertThat(members.markSent(FIRST)).isTrue();
        Roster now = members.roster(false).getRoster();
        assertThat(now.getRevision()).isEqualTo(before.getRevision() + 1);
        assertThat(now.getMembersList())
                .allSatisfy(member ->
                        assertThat(member.getTls()).isEqualTo(member.getId().equals(SECOND)));
    }

    @Test
    void rosterAllowsRestartsWithinTheBudgetInEnforceMode() {
        assertThat(sent(members(policy(Mode.ENFORCE, 4)), FIRST).getRestartRule())
                .isEqualTo(RestartRule.newBuilder()
                        .setAllowed(true)
                        .setDelayMilliseconds(1_500)
                        .setMaxActions(4)
                        .setWindowSeconds(600)
                        .build());
    }

    @ParameterizedTest
    @EnumSource(names = "ENFORCE", mode = EnumSource.Mode.EXCLUDE)
    void rosterForbidsRestartsInEveryModeButEnforce(Mode mode) {
        assertThat(sent(members(policy(mode, 4)), FIRST).getRestartRule().getAllowed())
                .isFalse();
    }

    @Test
    void rosterForbidsRestartsWhileRepairsArePausedOrTheBudgetIsZero() {
        assertThat(sent(members(policy(Mode.ENFORCE, 4, "upgrade")), FIRST)
                        .getRestartRule()
                        .getAllowed())
                .isFalse();
        RestartRule broke = sent(members(policy(Mode.ENFORCE, 0)), FIRST).getRestartRule();
        assertThat(broke.getAllowed()).isFalse();
        assertThat(broke.getMaxActions())
                .as("what is on the wire stays in its range")
                .isEqualTo(1);
    }

    @Test
    void rosterForbidsRestartsOnlyForMembersThatOptedOut() {
        RemediationPolicy enforce = policy(Mode.ENFORCE, 4);
        EpochMembers members = members(enforce);
        members.allow(notify(enforce), Set.of(FIRST, "somebody-else"));
        assertThat(sent(members, FIRST).getRestartRule().getAllowed()).isFalse();
        assertThat(sent(members, SECOND).getRestartRule().getAllowed()).isTrue();
    }

    @Test
    void repairPauseReachesMembersAsANewRosterRevision() {
        EpochMembers members = members(policy(Mode.ENFORCE, 4));
        long before = sent(members, FIRST).getRevision();
        assertThat(members.markSent(FIRST)).isFalse();

        assertThat(members.allow(notify(policy(Mode.ENFORCE, 4, "upgrade")), Set.of()))
                .isTrue();
        assertThat(members.markSent(FIRST)).isTrue();
        Roster paused = members.roster(false).getRoster();
        assertThat(paused.getRevision()).as("agents take newer revisions only").isGreaterThan(before);
        assertThat(paused.getRestartRule().getAllowed()).isFalse();
    }

    @Test
    void policyChangeThatDoesNotAffectMembersSendsNoNewRoster() {
        EpochMembers members = members(policy(Mode.OBSERVE, 4));
        sent(members, FIRST);
        assertThat(members.allow(notify(policy(Mode.DRY_RUN, 4, "a reason more")), Set.of()))
                .isFalse();
        assertThat(members.markSent(FIRST)).isFalse();
    }

    @Test
    void policyChangeBeforeTheFirstRosterIsSentKeepsRevisionOne() {
        EpochMembers members = members(policy(Mode.OBSERVE, 4));
        members.allow(notify(policy(Mode.ENFORCE, 4)), Set.of(FIRST));
        assertThat(sent(members, SECOND).getRevision()).isEqualTo(1);
    }

    @Test
    void rosterIsResentWithAHigherRevisionAfterAnOperatorRestart() {
        GroupSpec changed = notify(policy(Mode.ENFORCE, 4, "since then"));
        assertThat(sent(EpochMembers.restored(1, changed, PODS, 7), FIRST).getRevision())
                .isEqualTo(8);
    }

    @Test
    void rosterCarriesTheSpecsApplicationCheckUnchanged() {
        ApplicationCheck check = ApplicationCheck.newBuilder().setTcpPort(5432).build();
        EpochMembers members =
                EpochMembers.first(1, spec(Fate.NOTIFY, RemediationPolicy.DEFAULT, Optional.of(check)), PODS);
        assertThat(sent(members, FIRST).getApplication()).isEqualTo(check);
        assertThat(sent(members(RemediationPolicy.DEFAULT), FIRST).hasApplication())
                .isFalse();
    }

    @Test
    void membersForbiddenToRestartShareOneRosterMessageInstance() {
        EpochMembers members = members(policy(Mode.ENFORCE, 4));
        members.spare();

        List<AgentPush> pushes = members.rostersDue(uid -> true);

        assertThat(pushes.get(0).message()).isSameAs(pushes.get(1).message());
    }

    @Test
    void podsAboveTheMemberLimitJoinOnlyWhenAMemberLeaves() {
        List<PodFact> pods = List.copyOf(
                new VirtualCluster().pods(GroupSpec.MAX_MEMBERS + 1).pods.values());
        EpochMembers members = EpochMembers.first(1, notify(RemediationPolicy.DEFAULT), pods);

        members.revise(pods, Set.of());
        assertThat(sent(members, FIRST).getMembersCount()).isEqualTo(GroupSpec.MAX_MEMBERS);
        assertThat(sent(members, FIRST).getRevision()).isEqualTo(1);

        members.revise(pods.subList(1, pods.size()), Set.of(pods.getFirst().uid()));
        assertThat(members.contains(pods.getLast().uid())).isTrue();
    }
}
