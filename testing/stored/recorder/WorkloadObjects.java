package dev.fusebox.operator.workload.sync;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.status.EndedGroup;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import recorder.ObjectFile;
import recorder.Reflection;

/** Lets the operator create the groups of labelled workloads, and keep the group of a deleted job. */
public final class WorkloadObjects {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    /** The folder must have the recording of the interrupted job, whose status the kept group gets. */
    public void record(Path folder) throws Exception {
        ml.granted = true;
        keep(folder);
        String sample = Files.readString(Path.of("deploy/samples/tuned.yaml")).split("\n---\n")[0];
        JsonNode profile = TestingNamespace.yaml(sample);
        ml.add("failuregroupprofiles", profile.deepCopy());
        String label = "fusebox.dev/group: " + profile.at("/metadata/name").asText();
        workloads.job("tuned", "parallelism: 2", label).start(2);
        workloads.train(TestingWorkloads.TRAINING);
        workloads.job("night", "parallelism: 2", TestingWorkloads.UNATTENDED).start(2);
        workloads.statefulSet("db", "replicas: 3", TestingWorkloads.SERVING).start(3);
        ml.run(30);

        Map<String, Object> objects = new TreeMap<>();
        ((Map<?, ?>) Reflection.get(ml, "stored"))
                .forEach((resource, all) ->
                        ((Map<?, ?>) all).forEach((name, object) -> objects.put(resource + "/" + name, object)));
        ObjectFile.write(folder, "workloads", objects);
    }

    private void keep(Path folder) throws Exception {
        JsonNode failed = new ObjectMapper()
                .readTree(folder.resolve("job-interrupted.json").toFile())
                .path("/apis/fusebox.dev/v1alpha1/namespaces/job/failuregroups/job");
        workloads.job("ended", "parallelism: 3", TestingWorkloads.UNATTENDED).start(3);
        ml.run(4);
        ml.editGroup("status: " + failed.path("status"));
        ml.remove("pods", "ended");
        ml.editGroup("status: {members: {selected: 0}}");
        ml.remove("jobs", "ended");
        ml.run(10);
        FailureGroup kept = ml.group();
        Instant end = Instant.parse("2026-01-01T01:00:00Z");
        String last = Serialization.asJson(EndedGroup.status(kept.getStatus(), 1, end));
        ml.editGroup("status: null");
        ml.editGroup("status: " + last);
    }
}
