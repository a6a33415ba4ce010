"""The suites of ./fusebox test, their needs, and their order. tools/test/missing explains the needs."""

from dataclasses import replace

from commands import JAVA, go, junit, maven, pytest
from runner import Runner, Suite

NODE = {"nodejs", "npm"}
BROWSER = NODE | {"chromium", "go"}
AGENT = JAVA | {"Linux", "go"}
NETWORKS = {"Linux", "root", "namespaces", "iproute2", "nftables"}
CLUSTER = NETWORKS | NODE | {"go", "busybox-static", "runc", "containernetworking-plugins", "iptables", "conntrack"}
INSTALLED = CLUSTER | AGENT | BROWSER | {"curl"}
NEW_CLUSTER = "./fusebox cluster down; ./fusebox cluster up"
WITH_IMAGES = f"tools/launch/build-images; {NEW_CLUSTER}"
LONG_BEHAVIOUR = "long & !measurement"


def modules(with_images: bool) -> Suite:
    """Builds, lints and tests all Maven modules. Making the images on the way saves a second build."""
    stamps = "target/tests-built agent/target/built testing/demo/target/built" + " target/images-built" * with_images
    return maven("modules", f"-Pall-tests{',images' * with_images} -Dfusebox.simulations.skip verify", set(), stamps)


def in_idle_time(suite: Suite) -> Suite:
    """For a suite without real timeouts, which can do with the processor time that other suites leave.

    Linux may share that time among sessions first, and each suite has a session of its own.
    """
    return replace(suite, command=f"renice -n 19 -p $$; echo 19 >/proc/self/autogroup || true; {suite.command}")


def on_new_cluster(name: str, needs: set[str], options: str = "", nodes: int = 3) -> Suite:
    suite = pytest(name, needs, options)
    return replace(suite, command=f"{NEW_CLUSTER} --nodes={nodes}; {suite.command}")


SHORT = [
    pytest("lint", NODE | {"shellcheck", "go"}),
    pytest("sources", NODE | {"Linux", "go"}),
    modules(with_images=False),
    go("plugin", "plugin", set()),
    pytest("kubectl", NODE | {"Linux", "go"}),
    pytest("browser", BROWSER),
    go("fusebox-run", "run", AGENT, "-skip=SimulatorsTraces ./..."),
    pytest("clients", AGENT | BROWSER | {"curl", "wget"}),
    in_idle_time(junit("simulator", "lab", set(), suffix="Test")),
    in_idle_time(junit("simulated-cluster", "lab/world", set(), suffix="Test")),
    in_idle_time(go("traces", "run", {"Linux"}, "-run=SimulatorsTraces ./internal/supervise")),
    junit("six-agents", "agent", NETWORKS),
    in_idle_time(pytest("images", AGENT | NODE | {"root", "namespaces", "docker-registry", "skopeo"})),
    Suite("build-kubernetes", "./fusebox cluster build --controllers jobset,lws", frozenset(CLUSTER), has_tests=False),
    pytest("embedded-cluster", CLUSTER),
    junit("operator", "operator", CLUSTER, NEW_CLUSTER),
    junit("control-plane", "testing/measure/load", CLUSTER),
    junit("end-to-end", "testing/e2e", CLUSTER, WITH_IMAGES),
    on_new_cluster("installed", INSTALLED),
]
LONG = [
    maven("long-modules", f"-Pquick,all-tests '-Dgroups={LONG_BEHAVIOUR}' -DexcludedGroups=none package", set()),
    go("long-fusebox-run", "run", AGENT, "./cmd/fusebox-run -long"),
    pytest("long-browser", BROWSER),
    pytest("long-clients", AGENT | BROWSER | {"curl", "openmpi-bin"}),
    pytest("long-embedded-cluster", CLUSTER),
    junit("long-end-to-end", "testing/e2e", CLUSTER, WITH_IMAGES, LONG_BEHAVIOUR),
    on_new_cluster("long-installed", INSTALLED),
    # Jobs without Fusebox are only measured there.
    on_new_cluster("long-controllers", INSTALLED, "--fusebox=with"),
    # Each kind of fault, drain and hiccup comes once or twice. The default numbers make a soak.
    on_new_cluster("long-training", INSTALLED, "--faults=18 --drains=3 --hiccups=1"),
    # Each file of these tests would replace a cluster of another size, and restore it afterwards.
    on_new_cluster("long-unattended", INSTALLED, nodes=11),
    on_new_cluster("long-upgrade", INSTALLED),
]
BY_NAME = {suite.name: suite for suite in SHORT + LONG}

# A stage is a list of lanes that run side by side, and a lane names suites that run in turn.
LINTERS_AND_UNIT_TESTS = ["modules", "lint sources plugin kubectl browser"]
# A machine has one cluster. These of its suites mostly wait, and watch no pod with tight timeouts.
BESIDE_LOOPBACK = ["fusebox-run clients", "embedded-cluster operator control-plane six-agents"]
# Any work of normal priority would starve the agents of these suites.
WITH_AGENTS_IN_PODS = ["end-to-end installed", "simulated-cluster simulator traces images"]


def run_in_stages(runner: Runner, chosen: dict[str, Suite]) -> None:
    """Cheap suites run first, and a failure before the cluster has started ends the run."""
    gates = [LINTERS_AND_UNIT_TESTS, ["build-kubernetes"]]
    for stage in [*gates, BESIDE_LOOPBACK, WITH_AGENTS_IN_PODS]:
        runner.run(*([chosen[name] for name in lane.split() if name in chosen] for lane in stage))
        if stage in gates and runner.total.failed:
            later = [name for name in chosen if name not in runner.outcomes]
            runner.total.skipped += [f"suite {name}: an earlier suite has failed" for name in later]
            return
