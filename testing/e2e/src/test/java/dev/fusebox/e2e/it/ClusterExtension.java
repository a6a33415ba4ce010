package dev.fusebox.e2e.it;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.observe.CpuWaits;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Starts the embedded cluster and installs images and chart, once for all test classes. Each class passes alone. The
 * order of classes only keeps one test's faults from delaying another test.
 */
final class ClusterExtension implements ParameterResolver {
    /** The order of classes that use the operator's first minute, in which it repairs nothing. */
    static final int DURING_WARM_UP = 10;

    /** The order of classes that expect a repair: before other tests' faults can open the cluster's breaker. */
    static final int REPAIRS = 20;

    /** The order of classes that stop the API server: last, since controllers take up to a minute to catch up. */
    static final int OUTAGES = Order.DEFAULT + 10;

    private static final int NODES = 3;

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ClusterFixture.class;
    }

    @Override
    public ClusterFixture resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return fixture(context);
    }

    /** Returns the shared fixture, which the first call creates. */
    static ClusterFixture fixture(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(ClusterExtension.class))
                .computeIfAbsent(ClusterFixture.class, type -> make(), ClusterFixture.class);
    }

    private static ClusterFixture make() {
        Path root = Path.of(System.getProperty("fusebox.root", "")).toAbsolutePath();
        EmbeddedCluster cluster = new EmbeddedCluster(root);
        cluster.up(NODES);
        ClusterAccess.images(root).forEach(cluster::load);
        ClusterAccess access = ClusterAccess.embedded(root, cluster);
        // Operators left by an earlier run have an old image under the same tag.
        access.stopOperators();
        access.chart().install("podActions.enabled=true", "nodeActions.enabled=true", "nodeActions.namespaces={*}");
        return new ClusterFixture(root, cluster, access, CpuWaits.ofThisMachine());
    }
}
