package recorder;

import dev.fusebox.operator.workload.sync.WorkloadObjects;
import dev.fusebox.world.cluster.ClusterObjects;
import java.nio.file.Path;

/** Runs in a release's checkout, on its classes and test classes, and writes its recording into a folder. */
final class Main {
    private Main() {}

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        AgentFiles.record(folder.resolve("agent"));
        Path objects = folder.resolve("objects");
        new OperatorObjects().record(objects);
        new ClusterObjects(objects).record();
        new WorkloadObjects().record(objects);
        Messages.record(folder.resolve("messages"));
        System.exit(0);
    }
}
