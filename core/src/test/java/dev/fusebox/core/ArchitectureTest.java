package dev.fusebox.core;

import static com.tngtech.archunit.core.domain.JavaModifier.FINAL;
import static com.tngtech.archunit.core.domain.JavaModifier.STATIC;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What makes the core a state machine that agent, simulator and model checker can share: nothing in it acts by itself. */
@AnalyzeClasses(packages = "dev.fusebox.core", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final int LARGEST_CIRCLE = 4;

    /** Allowed JDK packages, without their subpackages. */
    private static final List<String> PACKAGES = List.of(
            "java.lang",
            "java.lang.runtime",
            "java.lang.invoke",
            "java.util",
            "java.util.function",
            "java.util.random",
            "java.util.stream",
            "org.jspecify.annotations");

    private static final Set<String> ACTING = Set.of(
            "java.lang.Thread",
            "java.lang.ThreadLocal",
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.Runtime",
            "java.util.Timer",
            "java.util.TimerTask",
            "java.util.Scanner",
            "java.util.Date",
            "java.util.Calendar",
            "java.util.UUID",
            "java.util.SplittableRandom");

    @ArchTest
    static final ArchRule DEPENDS_ON_NOTHING_THAT_ACTS = classes()
            .should(dependOnlyOn("pure parts of java.lang and java.util, and jspecify", ArchitectureTest::isPure));

    @ArchTest
    static final ArchRule READS_NO_CLOCK = noClasses()
            .should()
            .accessTargetWhere(access(
                    "a clock of the platform", a -> a.getTargetOwner().getName().equals("java.lang.System")));

    @ArchTest
    static final ArchRule MAKES_NO_RANDOMNESS = noClasses()
            .should()
            .accessTargetWhere(access("randomness that was not handed in", ArchitectureTest::makesRandomness));

    @ArchTest
    static final ArchRule LOCKS_NOTHING = noClasses()
            .should()
            .accessTargetWhere(access(
                    "a monitor", a -> Set.of("wait", "notify", "notifyAll").contains(a.getName())));

    @ArchTest
    static final ArchRule KEEPS_NO_STATIC_STATE =
            fields().that().haveModifier(STATIC).should().haveModifier(FINAL).andShould(beConstant());

    @ArchTest
    static final ArchRule PACKAGES_ARE_FREE_OF_CYCLES =
            slices().matching("dev.fusebox.core.(*)..").should().beFreeOfCycles();

    /** The state of a peer does not depend on any group. */
    @ArchTest
    static final ArchRule PEERS_KNOW_NO_GROUPS = noClasses()
            .that()
            .resideInAPackage("dev.fusebox.core.member.peer")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.fusebox.core.member.group");

    @ArchTest
    static final ArchRule NEITHER_KNOWS_WHO_PUTS_THEM_TOGETHER = noClasses()
            .that()
            .resideInAnyPackage("dev.fusebox.core.member.peer", "dev.fusebox.core.member.group")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("dev\\.fusebox\\.core\\.member\\.(Member|MessageReceiver)");

    /** Classes in a dependency cycle can only be understood together. Nested classes count with their outer class. */
    @ArchTest
    static void circlesOfClassesAreSmall(JavaClasses classes) {
        Map<String, Set<String>> references = new TreeMap<>();
        for (JavaClass type : classes) {
            Set<String> targets = references.computeIfAbsent(outermost(type), t -> new TreeSet<>());
            type.getDirectDependenciesFromSelf().forEach(d -> targets.add(outermost(d.getTargetClass())));
        }
        references.values().forEach(targets -> targets.retainAll(references.keySet()));
        Map<String, Set<String>> reached = new TreeMap<>();
        references.keySet().forEach(type -> reached.put(type, reach(references, type)));
        reached.forEach((type, others) -> assertThat(others)
                .filteredOn(other -> reached.get(other).contains(type))
                .as("the circle of %s", type)
                .hasSizeLessThanOrEqualTo(LARGEST_CIRCLE));
    }

    private static Set<String> reach(Map<String, Set<String>> references, String from) {
        Set<String> reached = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            references.getOrDefault(open.remove(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached;
    }

    private static String outermost(JavaClass type) {
        String name = type.getBaseComponentType().getName();
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    private static boolean isPure(JavaClass type) {
        String name = type.getBaseComponentType().getName();
        boolean allowed = name.startsWith("dev.fusebox.core.")
                || type.getBaseComponentType().isPrimitive()
                || PACKAGES.contains(type.getBaseComponentType().getPackageName())
                || name.equals("java.nio.charset.Charset")
                || name.equals("java.nio.charset.StandardCharsets");
        return allowed && !ACTING.contains(name);
    }

    private static boolean makesRandomness(JavaAccess<?> access) {
        String owner = access.getTargetOwner().getName();
        boolean constructed =
                owner.equals("java.util.Random") && access.getName().equals("<init>");
        boolean global = owner.equals("java.lang.Math") && access.getName().equals("random");
        boolean found = owner.equals("java.util.random.RandomGenerator")
                && Set.of("of", "getDefault").contains(access.getName());
        return constructed || global || found || owner.equals("java.util.random.RandomGeneratorFactory");
    }

    private static DescribedPredicate<JavaAccess<?>> access(
            String what, java.util.function.Predicate<JavaAccess<?>> rule) {
        return DescribedPredicate.describe(what, rule);
    }

    private static ArchCondition<JavaClass> dependOnlyOn(String what, java.util.function.Predicate<JavaClass> allowed) {
        return new ArchCondition<>("depend only on " + what) {
            @Override
            public void check(JavaClass item, ConditionEvents events) {
                item.getDirectDependenciesFromSelf().stream()
                        .filter(d -> !allowed.test(d.getTargetClass()))
                        .forEach(d -> events.add(SimpleConditionEvent.violated(item, d.getDescription())));
            }
        };
    }

    private static ArchCondition<JavaField> beConstant() {
        return new ArchCondition<>("be a constant") {
            @Override
            public void check(JavaField field, ConditionEvents events) {
                JavaClass type = field.getRawType();
                boolean constant = type.isPrimitive()
                        || type.isEnum()
                        || type.isRecord()
                        || type.getName().equals("java.lang.String")
                        || type.getName().equals("java.util.List")
                        || field.getName().startsWith("$");
                if (!constant) {
                    events.add(SimpleConditionEvent.violated(field, field.getDescription() + " can change"));
                }
            }
        };
    }
}
