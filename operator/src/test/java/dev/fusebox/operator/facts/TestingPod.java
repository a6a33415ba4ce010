package dev.fusebox.operator.facts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A pod that runs well in the namespace shop, but for what a test says otherwise. */
public final class TestingPod {
    private final String uid;
    private String namespace = "shop";
    private String name;
    private Map<String, String> labels = Map.of();
    private String node = "n1";
    private String zone = "";
    private String address = "10.0.0.1";
    private int peerPort = PodFact.DEFAULT_PEER_PORT;
    private boolean peerTls;
    private boolean injected = true;
    private boolean ending;
    private boolean evicted;
    private boolean finished;
    private boolean running = true;
    private ConditionStatus ready = ConditionStatus.TRUE;
    private PodFact.Containers containers = PodFact.Containers.RUNNING;
    private CommandFact command = CommandFact.PLAIN;
    private Owner owner = new Owner("apps/v1", "Deployment", "cart", "o1");
    private boolean excluded;
    private boolean restartsInPlace = true;
    private Scheduling scheduling = Scheduling.PLAIN;
    private Optional<UnreadyMark> mark = Optional.empty();

    public TestingPod(String uid) {
        this.uid = uid;
        this.name = "cart-" + uid;
    }

    /** That pod, but for what is said from here on. */
    public static TestingPod like(PodFact pod) {
        return like(pod, pod.uid());
    }

    /** Another one that is alike. */
    public static TestingPod like(PodFact pod, String uid) {
        TestingPod like = new TestingPod(uid);
        like.namespace = pod.namespace();
        like.name = pod.name();
        like.labels = pod.labels();
        like.node = pod.node();
        like.zone = pod.zone();
        like.address = pod.address();
        like.peerPort = pod.peerPort();
        like.peerTls = pod.peerTls();
        like.injected = pod.injected();
        like.ending = pod.ending();
        like.evicted = pod.evicted();
        like.finished = pod.finished();
        like.running = pod.running();
        like.ready = pod.ready();
        like.containers = pod.containers();
        like.command = pod.command();
        like.owner = pod.owner();
        like.excluded = pod.excluded();
        like.restartsInPlace = pod.restartsInPlace();
        return like;
    }

    public TestingPod in(String where) {
        namespace = where;
        return this;
    }

    public TestingPod named(String newName) {
        name = newName;
        return this;
    }

    public TestingPod labels(Map<String, String> newLabels) {
        labels = newLabels;
        return this;
    }

    public TestingPod on(String newNode) {
        node = newNode;
        return this;
    }

    public TestingPod zone(String newZone) {
        zone = newZone;
        return this;
    }

    public TestingPod address(String newAddress) {
        address = newAddress;
        return this;
    }

    /** Whether its agent can have a certificate. */
    public TestingPod certifiable(boolean is) {
        peerTls = is;
        return this;
    }

    public TestingPod injected(boolean is) {
        injected = is;
        return this;
    }

    public TestingPod ending(boolean is) {
        ending = is;
        return this;
    }

    public TestingPod evicted() {
        ending = true;
        evicted = true;
        return this;
    }

    public TestingPod finished(boolean is) {
        finished = is;
        return this;
    }

    public TestingPod failed(String how) {
        finished = true;
        containers = new PodFact.Containers(true, OptionalInt.empty(), containers.restarts(), how, false);
        return this;
    }

    public TestingPod running(boolean is) {
        running = is;
        return this;
    }

    public TestingPod ready(ConditionStatus is) {
        ready = is;
        return this;
    }

    public TestingPod containers(PodFact.Containers are) {
        containers = are;
        return this;
    }

    public TestingPod command(CommandFact is) {
        command = is;
        return this;
    }

    public TestingPod owner(Owner is) {
        owner = is;
        return this;
    }

    public TestingPod excluded(boolean is) {
        excluded = is;
        return this;
    }

    public TestingPod restartsInPlace(boolean does) {
        restartsInPlace = does;
        return this;
    }

    public TestingPod scheduling(Scheduling its) {
        scheduling = its;
        return this;
    }

    public TestingPod marked(UnreadyMark its) {
        mark = Optional.of(its);
        return this;
    }

    public PodFact fact() {
        return new PodFact(
                uid,
                namespace,
                name,
                labels,
                node,
                zone,
                address,
                peerPort,
                peerTls,
                injected,
                ending,
                evicted,
                finished,
                running,
                ready,
                containers,
                command,
                owner,
                excluded,
                restartsInPlace,
                scheduling,
                List.of(),
                mark);
    }
}
