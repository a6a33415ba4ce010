package dev.fusebox.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.service.model.Mark;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import dev.fusebox.world.service.model.ServiceSpec;
import dev.fusebox.world.service.referee.Rule;
import dev.fusebox.world.service.referee.ServiceReferee;
import dev.fusebox.world.service.referee.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The real operator only observes here. Each test makes the repairs, or forges the conditions, of a wrong one. */
class ServiceRefereeTest {
    private final ServiceSpec spec = Report.ONE_IS_AWAY_AND_ONE_IS_SLOW.story.spec();
    private final World world = new World(0, 4);
    private final Service service = new Service(world, spec, true);
    private final ServiceReferee referee = new ServiceReferee(service);

    @BeforeEach
    void warmUp() {
        world.api.merge(Service.GROUP_PATH, "{'spec':{'remediation':{'mode':'Observe'}}}");
        world.run(40);
        service.hasData = true;
    }

    @AfterEach
    void close() {
        world.close();
        service.close();
    }

    @Test
    void deletionOfAHealthyMemberBreaksOnlyThatRule() {
        delete(member(0));

        assertThat(brokenRules()).containsExactly(Rule.STOPS_A_HEALTHY_MEMBER);
    }

    @Test
    void deletionOfAMemberThatLoadsStopsAStart() {
        member(0).crash();
        world.run(60);

        delete(member(0));

        assertThat(brokenRules()).contains(Rule.STOPS_A_START);
    }

    @Test
    void deletionOfASecondMemberCostsTheBudgetAndAQuorumThatTheTwinKeeps() {
        member(0).crash();
        world.run(5);

        delete(member(1));

        assertThat(brokenRules()).contains(Rule.COSTS_BUDGET, Rule.COSTS_QUORUM);
        assertThat(referee.violations(second -> false)).noneMatch(one -> one.rule() == Rule.COSTS_QUORUM);
    }

    @Test
    void evictionOfASecondMemberIsRefusedUnlessItIsUnreadyAndTheBudgetIsMet() {
        member(0).crash();
        world.run(5);

        assertThat(evict(member(1)).code()).isEqualTo(429);
        assertThat(evict(member(0)).code()).isEqualTo(201);
    }

    @Test
    void hungMemberThatIsLeftAloneLacksARepairAndLaterAStall() {
        member(0).main.server().orElseThrow().hang();

        world.run(90);
        assertThat(brokenRules()).isEmpty();
        world.run(30);
        assertThat(brokenRules()).containsExactly(Rule.NO_REPAIR);
        world.run(660);
        assertThat(brokenRules()).containsExactly(Rule.NO_REPAIR, Rule.NOT_STALLED);
    }

    @Test
    void readyThatStaysTrueAfterACrashBreaksItsRuleAfterTenSeconds() {
        freezeConditions("True", "False");
        member(0).crash();

        world.run(9);
        assertThat(brokenRules()).isEmpty();
        world.run(4);
        assertThat(brokenRules()).containsExactly(Rule.READY_DESPITE_FAILURE);
    }

    @Test
    void healthyServiceThatIsStalledAndNotReadyBreaksBothRules() {
        freezeConditions("False", "True");

        world.run(70);

        assertThat(brokenRules()).containsExactlyInAnyOrder(Rule.HEALTHY_BUT_NOT_READY, Rule.STALLED_WITHOUT_FAILURE);
    }

    @ParameterizedTest
    @EnumSource(Mark.class)
    void markOfAHealthyMemberBreaksOnlyThatRule(Mark mark) {
        mark(member(0), mark);

        assertThat(brokenRules()).containsExactly(Rule.MARKS_A_SERVING_POD);
    }

    @Test
    void marksOfSlowMembersBreakARuleOnlyWhenTheyEmptyTheService() {
        service.pods().forEach(pod -> pod.main.server().orElseThrow().slowDown(60));
        world.run(2);

        mark(member(0), Mark.FAILED_CHECK);
        mark(member(1), Mark.FAILED_CHECK);
        assertThat(brokenRules()).isEmpty();
        mark(member(2), Mark.FAILED_CHECK);
        assertThat(brokenRules()).containsExactly(Rule.TAKES_THE_LAST_ENDPOINT);
    }

    @Test
    void deletionOfAMarkedMemberStillCostsTheBudget() {
        member(0).crash();
        mark(member(1), Mark.SILENT);

        delete(member(1));

        assertThat(brokenRules()).contains(Rule.COSTS_BUDGET);
    }

    @Test
    void liveKubeletUndoesAMarkWithinTenSeconds() {
        world.operators.close();
        mark(member(0), Mark.SILENT);
        world.run(0.1);
        assertThat(service.endpoints.getFirst().routes()).containsExactly(member(1), member(2));

        world.run(11);

        assertThat(service.endpoints.getFirst().routes()).hasSize(3);
    }

    @Test
    void deadNodeFailsAThirdOfTheRequestsUntilItIsNotReadyWhichAHealthyTwinDoesNotExcuse() {
        service.powerOff(member(0).node);
        world.run(70);
        try (ServiceRun twin = new ServiceRun(new Story(0, spec, List.of()), false)) {
            twin.runUntil(150);
            referee.compareRequests(twin.service, 0);
        }

        assertThat(service.endpoints.getFirst().failedRequests()).isBetween(490 / 3, 520 / 3);
        assertThat(brokenRules()).containsExactly(Rule.FAILS_REQUESTS);
    }

    private void mark(ServicePod pod, Mark mark) {
        String patch = "{'status':{'conditions':[{'type':'Ready','status':'False','reason':'" + mark.reason + "'}]}}";
        world.api.send(
                "PATCH", path(pod) + "/status", "application/strategic-merge-patch+json", patch.replace('\'', '"'));
    }

    private ServicePod member(int index) {
        return service.pods().get(index);
    }

    private void delete(ServicePod pod) {
        world.api.delete(path(pod), Map.of());
    }

    private ApiRequests.Reply evict(ServicePod pod) {
        return world.api.post(path(pod) + "/eviction", Map.of());
    }

    private static String path(ServicePod pod) {
        return "/api/v1/namespaces/" + Service.NAME + "/pods/" + pod.name;
    }

    private void freezeConditions(String ready, String stalled) {
        world.operators.groupsDelayed = true;
        world.api.setCondition(Service.GROUP_PATH, "Ready", ready);
        world.api.setCondition(Service.GROUP_PATH, "Stalled", stalled);
    }

    private List<Rule> brokenRules() {
        return referee.violations(second -> true).stream().map(Violation::rule).toList();
    }
}
