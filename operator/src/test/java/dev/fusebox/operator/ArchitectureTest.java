package dev.fusebox.operator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ProbeJudge;
import dev.fusebox.operator.health.job.recovery.Remedy;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

@AnalyzeClasses(packages = "dev.fusebox.operator", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    /** The types of health whose methods change nothing, and Since, of which the planner has its own instances. */
    private static final Set<String> SAFE_TYPES = Set.of(
            "Actions",
            "Availability",
            "Case",
            "Fence",
            "GroupState",
            "Connection",
            "Incident",
            "Moment",
            "ProbeJudge",
            "ReceivedBurn",
            "RemediationView",
            "RepairResults",
            "ReportedSupervisors",
            "ReportedValues",
            "Since",
            "Stalls");

    /** The methods that only read, in the types of health that have state. */
    private static final Pattern QUERIES =
            Pattern.compile("AgentStates[.](applicationHealthy|burn|burnt|connection|epochOf|isAttached|supervisors)"
                    + "|ClusterFacts[.](leases|node|nodeState|nodes|pod|podsIn|podsOn)|NodeLeaseTracker[.]freshness");

    private static final Pattern ANY_CLASS = Pattern.compile(".*");

    /** The facts that tell the types apart, each with the classes that need it for a rule about a single pod. */
    private static final Map<String, Pattern> READERS_OF_SIGNS = Map.of(
            "GroupSpec.readinessByConnections",
            Pattern.compile("GroupSpec|ReadinessRules"),
            "Containers.mayFinish",
            Pattern.compile("Containers|CommandEvidence|FinishedMembers|EpochMembers|ExitQuestions"));

    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().matching("dev.fusebox.operator.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule PACKAGES_OF_HEALTH_HAVE_NO_CYCLES =
            slices().matching("dev.fusebox.operator.health.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule PACKAGES_OF_KUBERNETES_HAVE_NO_CYCLES =
            slices().matching("dev.fusebox.operator.kubernetes.(*)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule PACKAGES_OF_HEALTH_DO_NOT_KNOW_THEIR_CONTROLLER = noClasses()
            .that()
            .resideInAPackage("dev.fusebox.operator.health.*..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.fusebox.operator.health");

    @ArchTest
    static final ArchRule NOBODY_DEPENDS_ON_THE_WIRING = noClasses()
            .that()
            .resideInAPackage("dev.fusebox.operator.*..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.fusebox.operator");

    @ArchTest
    static final ArchRule WHAT_OBSERVES_AND_JUDGES_KNOWS_NO_CLIENT = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.fusebox.operator.facts..", "dev.fusebox.operator.health..", "dev.fusebox.operator.status..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8.kubernetes.client..", "io.javaoperatorsdk..", "io.grpc..");

    @ArchTest
    static final ArchRule WHAT_JUDGES_HAS_NO_CLOCK_AND_NO_THREADS = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.fusebox.operator.facts..", "dev.fusebox.operator.health..", "dev.fusebox.operator.status..")
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Thread.class);

    @ArchTest
    static final ArchRule ONLY_THE_ADAPTERS_AND_THE_WIRING_TOUCH_KUBERNETES = noClasses()
            .that()
            .resideInAnyPackage("dev.fusebox.operator.hub..", "dev.fusebox.operator.ingest..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8..", "io.javaoperatorsdk..");

    @ArchTest
    static final ArchRule RULES_SEE_FACTS_AND_NOTHING_ELSE = classes()
            .that()
            .resideInAPackage("dev.fusebox.operator.rules..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.fusebox.operator.rules..",
                    "dev.fusebox.operator.facts..",
                    "java.lang..",
                    "java.util",
                    "java.time",
                    "java.nio.charset",
                    "dev.fusebox.proto.v1",
                    "java.util.function",
                    "java.util.regex",
                    "java.util.stream",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule THE_HUB_HAS_NO_THREAD_CLOCK_OR_RANDOMNESS = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.fusebox.operator.hub..",
                    "dev.fusebox.operator.health..",
                    "dev.fusebox.operator.history..",
                    "dev.fusebox.operator.forecast..",
                    "dev.fusebox.operator.repair..",
                    "dev.fusebox.operator.workload",
                    "dev.fusebox.operator.rules..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    "java[.](lang[.](Thread|System)|time[.]Clock|net[.].*|nio[.]file.*|.*(Random|Future|Executor|Blocking).*)")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.util.UUID.class, "randomUUID");

    @ArchTest
    static final ArchRule OF_THE_AGENTS_PROTOCOL_ONLY_THE_LONGEST_TIMEOUT_IS_USED = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("dev[.]fusebox[.]core[.](?!cut[.]LongestTimeout$).*");

    @ArchTest
    static final ArchRule ONLY_THE_CONTROLLER_CAN_WRITE_TO_THE_FENCE = noClasses()
            .that()
            .resideOutsideOfPackage("dev.fusebox.operator.health.job.barrier")
            .and()
            .doNotHaveSimpleName("GroupController")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("CommandDeadlines");

    @ArchTest
    static final ArchRule ONE_CLASS_JUDGES_THE_RESULTS_OF_PROBES = noClasses()
            .that()
            .doNotBelongToAnyOf(ProbeJudge.class, AgentStates.class)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(AgentStates.ProbeResult.class)
            .orShould()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it is AgentStates.probed",
                    access -> access.getTargetOwner().isEquivalentTo(AgentStates.class)
                            && access.getName().equals("probed")));

    /** A switch over the type reads its constants from a class that the compiler has generated. */
    @ArchTest
    static final ArchRule ONE_CLASS_CHOOSES_A_GROUPS_TYPE = noClasses()
            .that()
            .doNotBelongToAnyOf(GroupType.class)
            .and()
            .doNotHaveModifier(JavaModifier.SYNTHETIC)
            .should()
            .accessFieldWhere(DescribedPredicate.describe(
                    "it is a constant of GroupType",
                    access -> access.getTargetOwner().isEquivalentTo(GroupType.class)));

    /** Beside GroupType, only the rule that a sign stands for may read it. */
    @ArchTest
    static final ArchRule NO_OTHER_CLASS_GUESSES_THE_TYPE_FROM_ITS_SIGNS = noClasses()
            .that()
            .doNotBelongToAnyOf(GroupType.class)
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it reads a sign of the type for another purpose",
                    access -> !READERS_OF_SIGNS
                            .getOrDefault(access.getTargetOwner().getSimpleName() + "." + access.getName(), ANY_CLASS)
                            .matcher(access.getOriginOwner().getSimpleName())
                            .matches()));

    @ArchTest
    static final ArchRule RECOVERY_HAS_NO_FIELD_THAT_CHANGES = fields().that()
            .areDeclaredInClassesThat()
            .resideInAPackage("dev.fusebox.operator.health.job.recovery")
            .should()
            .beFinal();

    @ArchTest
    static final ArchRule ONLY_THE_RECOVERY_TABLE_ORDERS_A_REPLACEMENT_OR_A_HAND_OVER = noClasses()
            .that()
            .resideOutsideOfPackage("dev.fusebox.operator.health.job.recovery")
            .should()
            .callConstructorWhere(DescribedPredicate.describe(
                    "it makes a remedy", call -> call.getTargetOwner().isAssignableTo(Remedy.class)));

    @ArchTest
    static final ArchRule REPAIR_CHANGES_NO_STATE_OF_HEALTH = noClasses()
            .that()
            .resideInAPackage("dev.fusebox.operator.repair..")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it is not known to only read health", ArchitectureTest::mayChangeHealth));

    private static boolean mayChangeHealth(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        boolean readsValue =
                owner.isEnum() || (owner.isRecord() && owner.tryGetField(name).isPresent());
        return owner.getPackageName().startsWith("dev.fusebox.operator.health")
                && !readsValue
                && !name.equals("<init>")
                && !SAFE_TYPES.contains(owner.getSimpleName())
                && !QUERIES.matcher(owner.getSimpleName() + "." + name).matches();
    }
}
