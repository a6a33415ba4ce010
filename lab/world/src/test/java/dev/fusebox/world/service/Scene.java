package dev.fusebox.world.service;

import dev.fusebox.world.service.model.Endpoints;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import dev.fusebox.world.service.model.ServiceSpec;
import dev.fusebox.world.service.referee.ServiceReferee;
import dev.fusebox.world.service.referee.Violation;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A written story, with or without Fusebox, that a test plays in small steps. Times are seconds after the warm-up. */
final class Scene implements AutoCloseable {
    private static final double STEP_SECONDS = 0.05;

    final Service service;
    private final ServiceRun run;
    private final ServiceReferee referee;
    private final List<ServicePod> firstPods;
    private int fewestServing = Integer.MAX_VALUE;
    private int fewestEndpoints = Integer.MAX_VALUE;

    /** Plays the warm-up. */
    Scene(ServiceSpec spec, boolean withFusebox, ServiceFault... faults) {
        this(new Story(0, spec, List.of(faults)), withFusebox);
    }

    /** Plays the warm-up. */
    Scene(Story story, boolean withFusebox) {
        run = new ServiceRun(story, withFusebox);
        service = run.service;
        referee = new ServiceReferee(service);
        run.runUntil(ServiceRun.WARM_UP_SECONDS);
        firstPods = service.pods();
    }

    /** Returns one of the pods that the service had after its warm-up. */
    ServicePod member(int index) {
        return firstPods.get(index);
    }

    /** Returns the Service of all members. */
    Endpoints endpoints() {
        return service.endpoints.getFirst();
    }

    boolean routesTo(int index) {
        return endpoints().routes().contains(member(index));
    }

    void playUntil(double end) {
        playUntil(() -> false, end);
    }

    /** Plays until the condition holds, or else until the end. Returns the time then. */
    double playUntil(BooleanSupplier condition, double end) {
        while (!condition.getAsBoolean() && now() < end) {
            service.world.run(STEP_SECONDS);
            int serving =
                    (int) service.pods().stream().filter(ServicePod::serves).count();
            fewestServing = Math.min(fewestServing, serving);
            service.endpoints.forEach(each ->
                    fewestEndpoints = Math.min(fewestEndpoints, each.routes().size()));
        }
        return now();
    }

    /** Returns the lowest number of members that have served at one time. */
    int fewestServing() {
        return fewestServing;
    }

    /** Returns the lowest number of endpoints that any Service has had. */
    int fewestEndpoints() {
        return fewestEndpoints;
    }

    int marks() {
        return referee.marks();
    }

    int repairs() {
        return referee.repairs();
    }

    /** Returns the stored condition as in {@code True Reason: message}. */
    String condition(String type) {
        return service.world
                .api
                .model
                .stored(Service.GROUP_PATH)
                .at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type))
                .map(each ->
                        each.path("status").asText() + " " + each.path("reason").asText() + ": "
                                + each.path("message").asText())
                .findFirst()
                .orElse("");
    }

    List<Violation> violations() {
        return referee.violations(second -> true);
    }

    String timeline() {
        return run.timeline();
    }

    private double now() {
        return service.now() - ServiceRun.WARM_UP_SECONDS;
    }

    @Override
    public void close() {
        run.close();
    }
}
