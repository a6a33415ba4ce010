package dev.fusebox.load.faults;

import dev.fusebox.agent.identity.CertificateEnrolment;
import dev.fusebox.agent.identity.IdentityFolder;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.load.agents.Member;
import dev.fusebox.load.cluster.Population;
import dev.fusebox.load.measure.Bound;
import dev.fusebox.load.measure.Lines;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Many pods start at once on a slow API server, and all ask one replica for a certificate. Each has a token from the
 * API server and the agent's own {@link CertificateEnrolment}, with its deadline and back-off.
 */
public record CertificateRush(Testbed bed, Lines lines) {
    private static final String NAMESPACE = Testbed.LAYOUT.namespace(0);
    private static final String ACCOUNT = "default";
    private static final Duration LATENCY = Duration.ofMillis(100);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(10);
    private static final double MOST_SECONDS = 60;

    /** Returns the time until that many agents have a certificate. */
    public Bound measure(int agents) {
        lines.say("making " + agents + " pods and their tokens");
        String authorities = publishedAuthorities();
        String replica = bed.operators.complete().address();
        ScheduledExecutorService threads =
                Executors.newScheduledThreadPool(agents, Thread.ofVirtual().factory());
        try {
            List<CertificateEnrolment> enrolments = Population.inParallel(IntStream.range(0, agents)
                    .<Callable<CertificateEnrolment>>mapToObj(
                            n -> () -> enrolment(bed.population.pod(1, n), authorities, replica, threads))
                    .toList());
            Fault.latency(LATENCY, Duration.ZERO).begin(bed);
            AtomicInteger certified = new AtomicInteger();
            long begun = System.nanoTime();
            enrolments.forEach(enrolment -> enrolment.start(certified::incrementAndGet));
            while (certified.get() < agents && System.nanoTime() - begun < PATIENCE.toNanos()) {
                Poll.within(LINE_INTERVAL, POLL, () -> certified.get() == agents);
                lines.say(certified + " agents have a certificate");
            }
            double seconds = certified.get() == agents ? (System.nanoTime() - begun) / 1e9 : Double.POSITIVE_INFINITY;
            return new Bound("all " + agents + " agents have a certificate", seconds, MOST_SECONDS, "s");
        } finally {
            threads.shutdownNow();
        }
    }

    /** Makes a first group, for whose namespace the operator publishes its authorities. */
    private String publishedAuthorities() {
        bed.client
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(ACCOUNT)
                        .endMetadata()
                        .build())
                .create();
        bed.population.pod(0, 0);
        bed.population.group(0, Map.of());
        Resource<ConfigMap> published =
                bed.client.configMaps().inNamespace(NAMESPACE).withName("fusebox-authorities");
        Poll.until("published: the authorities", PATIENCE, POLL, () -> published.get() != null);
        return published.get().getData().getOrDefault("authorities.pem", "");
    }

    private CertificateEnrolment enrolment(
            Member pod, String authorities, String replica, ScheduledExecutorService threads) throws IOException {
        Path folder = Files.createDirectories(bed.work.resolve("pods").resolve(pod.name()));
        Files.writeString(folder.resolve("authorities.pem"), authorities);
        Files.writeString(folder.resolve("token"), token(pod));
        return new CertificateEnrolment(
                new IdentityFolder(folder),
                Optional.empty(),
                new TlsCredentials(new MemberId(pod.uid()), InstantSource.system(), rejection -> {}),
                replica,
                bed.swarm.dialler(replica),
                threads,
                InstantSource.system(),
                new SplittableRandom(pod.name().hashCode()));
    }

    private String token(Member pod) {
        return bed.client
                .serviceAccounts()
                .inNamespace(NAMESPACE)
                .withName(ACCOUNT)
                .tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withAudiences("fusebox.dev")
                        .withNewBoundObjectRef("v1", "Pod", pod.name(), pod.uid())
                        .endSpec()
                        .build())
                .getStatus()
                .getToken();
    }
}
