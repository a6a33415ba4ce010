package dev.fusebox.load.cluster;

import dev.fusebox.load.agents.Member;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.IntStream;

/** A Job that asks for a group by its label, and the running pods that its controller would make. */
public record LabelledJob(Job job, List<Member> pods) {
    public static final int PODS = 2;

    /** Creates the objects. The pods get the nodes and addresses of the layout's group with that number. */
    public static LabelledJob make(KubernetesClient client, Population population, String namespace, int number) {
        Job job = client.resource(new JobBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withGenerateName("job-" + number + "-")
                        .endMetadata()
                        .withNewSpec()
                        .withCompletions(PODS)
                        .withParallelism(PODS)
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToLabels("fusebox.dev/group", "training")
                        .endMetadata()
                        .withNewSpec()
                        .withRestartPolicy("Never")
                        .addNewContainer()
                        .withName("app")
                        .withImage("app")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build())
                .create();
        String name = job.getMetadata().getName();
        OwnerReference owner = new OwnerReference(
                "batch/v1", true, true, "Job", name, job.getMetadata().getUid());
        ObjectMetaBuilder metadata = new ObjectMetaBuilder(
                        job.getSpec().getTemplate().getMetadata())
                .withNamespace(namespace)
                .withGenerateName(name + "-")
                .addToOwnerReferences(owner);
        return new LabelledJob(
                job,
                IntStream.range(0, PODS)
                        .mapToObj(member -> population.pod(number, member, metadata.build()))
                        .toList());
    }

    public String name() {
        return job.getMetadata().getName();
    }

    public String uid() {
        return job.getMetadata().getUid();
    }
}
