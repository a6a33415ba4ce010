"""The suites of ./fusebox test, with their folders and needs. tools/test/missing explains the needs."""

import shlex
from dataclasses import replace

import product
import seed
from commands import JAVA, go, junit, maven, maven_linters, pytest
from runner import Suite

NODE = {"nodejs", "npm"}
BROWSER = NODE | {"chromium", "go"}
AGENT = JAVA | {"Linux", "go"}
HISTORY = {"git", "history"}
NETWORKS = {"Linux", "root", "namespaces", "iproute2", "nftables"}
CLUSTER = NETWORKS | NODE | {"go", "busybox-static", "runc", "containernetworking-plugins", "iptables", "conntrack"}
INSTALLED = CLUSTER | AGENT | BROWSER | {"curl", "jq"}
NEW_CLUSTER = "./fusebox cluster down; ./fusebox cluster up"
WITH_IMAGES = f"tools/launch/build-images; {NEW_CLUSTER}"
ALL_BUILT = "target/images-built testing/demo/target/built testing/compat/target/built"
BUILD_RELEASES = "testing/compat/build --images"
DOWNLOADS = "tools/launch/build-images; plugin/build; run/build; tools/python-environment; tools/torch-environment"
BUILD_CLUSTER = "./fusebox cluster build"
ENVIRONMENTS = "tools/frameworks-packages; tools/vllm-environment; tools/oldest-kubernetes"

# Under --full, the faults are drawn from the tests' default seed.
FAULT_SEED = f"--seed=${{{seed.VARIABLE}:-1}}"

MODULES = "operator agent core api identity client/java testing/sample testing/cluster/harness"
SOURCES = "checks checks/chart checks/manual quickstart training/referees measure/jobset measure/rivals"
SOURCES += " measure/services"
DATABASES = {"redis-server", "postgresql", "mariadb-server", "nats-server"}
PAGES = "checks/page checks/dashboard"
LOOPBACK = "compat checks/agent checks/demo checks/views training/loopback"


def testing(folders: str) -> list[str]:
    return [f"testing/{folder}" for folder in folders.split()]


def replacing_cluster(suite: Suite) -> Suite:
    return replace(suite, replaces_cluster=True)


def then_down(suite: Suite) -> Suite:
    """The lane may wait for its next turn, and a cluster that stayed up would take processor time meanwhile."""
    # The runner shows the end of the log, which should be the tests' own.
    down = "checkout=$PWD; trap '\"$checkout/fusebox\" cluster down >/dev/null' EXIT"
    return replace(suite, command=f"{down}; {suite.command}")


def on_new_cluster(name: str, folders: str, needs: set[str] = INSTALLED, options: str = "", nodes: int = 3) -> Suite:
    suite = pytest(name, testing(folders), needs, options)
    return replacing_cluster(replace(suite, command=f"{NEW_CLUSTER} --nodes={nodes}; {suite.command}"))


def apart(suite: Suite, downloads: str) -> Suite:
    """Gives a suite a cluster of its own. Nothing can be downloaded there, so the commands `downloads` run first."""
    inside = f'testing/cluster/apart {suite.name} sh -ec {shlex.quote(suite.command)} "$0" "$@"'
    return replace(suite, command=f"{DOWNLOADS}; {downloads}; {inside}", replaces_cluster=False)


def in_idle_time(suite: Suite) -> Suite:
    """For a suite without real timeouts, which can do with the processor time that other suites leave.

    Linux may share that time among sessions first, and each suite has a session of its own.
    """
    command = f"renice -n 19 -p $$; echo 19 >/proc/self/autogroup || true; {suite.command}"
    return replace(suite, command=command, is_idle=True)


def with_priority(suite: Suite) -> Suite:
    """For a suite that mostly waits, and whose agents have the default timeouts, which a busy neighbour would break."""
    return replace(suite, command=f"renice -n -15 -p $$ && echo -15 >/proc/self/autogroup || true; {suite.command}")


_SUITES = [
    maven("build-java", "package"),
    junit("modules", MODULES, set(), suffix="Test"),
    junit("java-client", "client/java", set(), "tools/launch/build-agent"),
    pytest("probe", testing("checks/probe"), {"Linux"}),
    go("plugin", "plugin", set()),
    junit("simulator", "lab", set(), suffix="Test"),
    in_idle_time(junit("simulated-cluster", "lab/world", set(), suffix="Test")),
    go("traces", "run", {"Linux"}, "-run=SimulatorsTraces ./internal/supervise"),
    go("fusebox-run", "run", AGENT, "-skip=SimulatorsTraces ./..."),
    pytest("python-client", ["client/python/tests"], JAVA | {"Linux"}),
    maven("build-extras", "-Pextras package", "testing/demo/target/built"),
    Suite("build-last-release", BUILD_RELEASES, frozenset(AGENT | HISTORY), has_tests=False),
    in_idle_time(pytest("lint", testing("checks/lint"), NODE | {"shellcheck", "go", "git", "clone"})),
    in_idle_time(maven_linters("java-lint")),
    junit("extras", "testing/demo testing/measure testing/measure/load", {"Linux"}, suffix="Test"),
    in_idle_time(pytest("sources", testing(SOURCES), NODE | {"Linux", "go", "git", "clone"})),
    pytest("kubectl", testing("checks/plugin"), NODE | {"Linux", "go"}),
    pytest("browser", testing(PAGES), BROWSER),
    pytest("clients", testing(LOOPBACK), AGENT | BROWSER | HISTORY | {"curl", "wget"}),
    junit("six-agents", "agent", NETWORKS),
    in_idle_time(
        pytest(
            "images",
            testing("checks/images"),
            AGENT | NODE | HISTORY | {"root", "namespaces", "docker-registry", "skopeo"},
        )
    ),
    Suite("build-kubernetes", "./fusebox cluster build --controllers jobset,lws", frozenset(CLUSTER), has_tests=False),
    replacing_cluster(pytest("embedded-cluster", testing("cluster/test"), CLUSTER, keeps_passes=True)),
    replacing_cluster(junit("operator", "operator", CLUSTER, NEW_CLUSTER)),
    junit("control-plane", "testing/measure/load", CLUSTER),
    replacing_cluster(junit("end-to-end", "testing/e2e", CLUSTER, WITH_IMAGES)),
    on_new_cluster("installed", "checks/installed"),
    on_new_cluster("workloads", "checks/installed/dashboard controllers controllers/servers training walkthrough"),
    on_new_cluster("unattended", "unattended unattended/oldest", nodes=8),
    apart(
        on_new_cluster("upgrade", "upgrade upgrade/alone", INSTALLED | HISTORY), f"{BUILD_CLUSTER}; {BUILD_RELEASES}"
    ),
    maven("build-images", "-Pextras,images pre-integration-test", ALL_BUILT),
    Suite("build-releases", BUILD_RELEASES, frozenset(AGENT | HISTORY), has_tests=False),
    Suite("build-controllers", f"{BUILD_CLUSTER} --controllers all", frozenset(CLUSTER), has_tests=False),
    Suite("downloads", f"{DOWNLOADS}; {ENVIRONMENTS}", frozenset(AGENT | NODE | {"micromamba"}), has_tests=False),
    junit("long-modules", "core agent operator", DATABASES, suffix="Test"),
    in_idle_time(junit("long-seeds", "lab lab/world", set(), suffix="Test")),
    go("long-fusebox-run", "run", AGENT, "-run=BesideBusyLoops ./cmd/fusebox-run -long"),
    go("long-cgroup-v2", "run", AGENT | {"user-mode-linux", "iproute2"}, "-tags=long -run=CgroupV2 ./cmd/fusebox-run"),
    pytest("long-browser", testing(f"{PAGES} checks/views"), BROWSER | JAVA),
    with_priority(pytest("long-clients", testing("compat checks/demo"), AGENT | BROWSER | HISTORY | {"curl"})),
    pytest("long-loopback", testing("training/loopback"), AGENT | {"curl", "openmpi-bin"}),
    replacing_cluster(pytest("long-embedded-cluster", testing("cluster/test"), CLUSTER)),
    apart(
        junit("long-end-to-end", "testing/e2e", CLUSTER, NEW_CLUSTER), f"{BUILD_CLUSTER}; tools/test/build testing/e2e"
    ),
    then_down(
        on_new_cluster("long-installed", "checks/installed checks/installed/dashboard walkthrough", INSTALLED | HISTORY)
    ),
    replacing_cluster(
        pytest(
            "long-quickstart",
            testing("quickstart"),
            CLUSTER | {"buildah", "debootstrap", "docker-registry", "micromamba"},
        )
    ),
    # Jobs without Fusebox are only measured there.
    apart(
        on_new_cluster("long-controllers", "controllers", options="--fusebox=with"),
        f"{BUILD_CLUSTER} --controllers all; tools/promtool",
    ),
    then_down(on_new_cluster("long-servers", "controllers/servers", options="--fusebox=with")),
    # Each kind of fault, drain and hiccup comes once or twice. The default numbers make a soak.
    apart(
        on_new_cluster(
            "long-training", "training", INSTALLED | HISTORY, f"{FAULT_SEED} --faults=18 --drains=1 --hiccups=1"
        ),
        f"{BUILD_CLUSTER}; {BUILD_RELEASES}; tools/frameworks-packages",
    ),
    apart(
        on_new_cluster("long-unattended", "unattended", options=f"{FAULT_SEED} --night-faults=7", nodes=11),
        f"{BUILD_CLUSTER} --controllers jobset,lws,trainjob,pytorchjob",
    ),
    replacing_cluster(pytest("long-oldest-kubernetes", testing("unattended/oldest"), INSTALLED | {"micromamba"})),
    apart(
        on_new_cluster("long-upgrade", "upgrade", INSTALLED | HISTORY),
        f"{BUILD_CLUSTER}; {BUILD_RELEASES}; tools/test/build testing/compat",
    ),
    then_down(on_new_cluster("long-upgrade-alone", "upgrade/alone", INSTALLED | HISTORY)),
]
# The suites that run only some parts of the product.
_PARTS = {
    "embedded-cluster": product.EMBEDDED_CLUSTER,
    "long-embedded-cluster": product.EMBEDDED_CLUSTER,
    "long-fusebox-run": product.AGENT,
    "long-cgroup-v2": product.AGENT,
    "long-loopback": (*product.AGENT, "client", "deploy"),
    "long-modules": (*product.AGENT, "api", "operator"),
}
BY_NAME = {suite.name: replace(suite, parts=_PARTS.get(suite.name, product.ALL)) for suite in _SUITES}
# Making the images on the way saves a second build.
EXTRAS_WITH_IMAGES = replace(BY_NAME["build-images"], name="build-extras")
