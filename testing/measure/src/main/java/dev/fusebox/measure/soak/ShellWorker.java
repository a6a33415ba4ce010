package dev.fusebox.measure.soak;

import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.cluster.SampleWorkload;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;

/** The soak test's application: a shell that holds its lifeline, and exits with the status written to a file. */
final class ShellWorker {
    private static final String FOLDER = "/tmp";
    private static final long USER = 65_532;

    /** The script removes the file, because a restarted container would find it again. */
    private static final String SCRIPT = """
            trap 'exit 0' TERM
            while :; do wget -qO/dev/null --header=Fusebox-Client:soak http://127.0.0.1:7117/v1/lifeline; sleep 1; done &
            until [ -s /tmp/end ]; do sleep 1 & wait $!; done
            read -r status </tmp/end
            rm /tmp/end
            exit "$status"
            """;

    private ShellWorker() {}

    /** Replaces the sample's application with the shell. */
    static void into(PodSpec pod) {
        pod.getContainers().stream()
                .filter(container -> container.getName().equals(SampleWorkload.APPLICATION))
                .forEach(ShellWorker::into);
        List<Volume> volumes = new ArrayList<>(pod.getVolumes());
        volumes.add(new VolumeBuilder()
                .withName("scratch")
                .withEmptyDir(new EmptyDirVolumeSource())
                .build());
        pod.setVolumes(volumes);
    }

    private static void into(Container container) {
        container.setImage(NoisyNeighbours.IMAGE);
        container.setImagePullPolicy("Never");
        // The sample leaves the user to its image, and this image names none.
        container.getSecurityContext().setRunAsUser(USER);
        container.setCommand(List.of("/bin/sh", "-c", SCRIPT));
        container.setVolumeMounts(List.of(new VolumeMountBuilder()
                .withName("scratch")
                .withMountPath(FOLDER)
                .build()));
    }

    /** Returns the command that makes the shell exit with that status. */
    static List<String> end(int status) {
        return List.of("/bin/sh", "-c", "echo " + status + " >" + FOLDER + "/end");
    }
}
