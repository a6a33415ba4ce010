"""A reader follows the quickstart, with images from the Dockerfile. README.md describes the stand-ins."""

import json
import os
import re
import shutil
import subprocess
import time
from contextlib import ExitStack
from itertools import takewhile

import pytest
from driver import Cluster, until
from driver.host import free_port, tool
from embedded import clients, layout
from page_blocks import QUICKSTART, ROOT, blocks
from walkthrough import Walkthrough

BLOCKS = blocks(QUICKSTART.read_text(encoding="utf-8"))


def commands(route):
    chosen = [block for block in BLOCKS if block.marker != "only" or block.argument == route]
    return [command.text for block in chosen for command in block.commands()]


@pytest.fixture
def checkout(tmp_path):
    """A copy without built files, because the page replaces the plugin that other suites use."""
    return shutil.copytree(ROOT, tmp_path / "fusebox", symlinks=True, ignore=shutil.ignore_patterns("target", ".git"))


@pytest.fixture
def environment(checkout):
    """Has the stand-ins, kubectl and helm on its PATH. No cluster is up before or after the test."""
    Cluster().control("down")
    yield os.environ | {"PATH": f"{checkout}/testing/quickstart/stand-ins:{clients.obtain()}:{os.environ['PATH']}"}
    Cluster().control("down")


@pytest.fixture
def oldest_cluster(environment):
    cluster = Cluster()
    cluster.control("up", "--nodes=3", "--kubernetes", tool("tools/oldest-kubernetes"))
    cluster.load(tool("tools/launch/busybox-image"))
    return cluster


@pytest.fixture
def registry(oldest_cluster, tmp_path):
    """The host and each node have a server on their loopback, where containerd needs no TLS. All share one folder."""
    address, configuration = f"127.0.0.1:{free_port()}", tmp_path / "registry.yml"
    storage = {"filesystem": {"rootdirectory": str(tmp_path / "registry")}}
    configuration.write_text(json.dumps({"version": "0.1", "storage": storage, "http": {"addr": address}}))
    with ExitStack() as servers:
        for number, prefix in enumerate([[], *(node.enter_network() for node in layout.nodes(3))]):
            log = tmp_path / f"registry-{number}.log"
            with log.open("w") as file:
                server = subprocess.Popen(
                    [*prefix, "docker-registry", "serve", configuration], stdout=file, stderr=file
                )
            servers.enter_context(server)
            servers.callback(server.kill)
            until(f"{log} to say that the registry listens", lambda log=log: "listening on" in log.read_text())
        yield address


def test_quickstart_has_at_most_1000_words_with_its_manifest_and_outputs():
    assert len(QUICKSTART.read_text(encoding="utf-8").split()) <= 1000


@pytest.mark.parametrize("route", ["kind", "registry"])
def test_operator_and_plugin_take_at_most_five_commands_with_git_clone_and_cd(route):
    typed = ["git clone", "cd", *takewhile(lambda text: not text.startswith("kubectl"), commands(route))]
    assert any(text.startswith("./fusebox install") for text in typed)
    assert len(re.split(r"&&|[;|\n]", "\n".join(typed))) <= 5


def test_readme_shows_only_commands_outputs_and_manifests_of_the_quickstart():
    section = (ROOT / "README.md").read_text(encoding="utf-8").partition("\n## Install")[2].partition("\n## ")[0]
    shown = [line.partition("  #")[0].rstrip() for block in blocks(section) for line in block.text.splitlines()]
    followed = {line.removeprefix("$ ") for block in BLOCKS for line in block.text.splitlines()}
    assert shown
    assert [line for line in shown if line.removeprefix("$ ") not in followed] == []


@pytest.mark.timeout(5400)
@pytest.mark.rotating("routes")
def test_reader_sees_a_pod_restarted_and_a_node_cordoned_on_kind(checkout, environment, bounds_time, report):
    subprocess.run([checkout / "testing/quickstart/on-kind"], env=environment, check=True)
    # The build ends when it writes the plugin.
    seconds = time.time() - (checkout / "plugin/target/kubectl-fusebox").stat().st_ctime
    report(f"the quickstart took {seconds:.0f} s after the build")
    assert not bounds_time or seconds <= 600
    # With the debug symbols of Debian's JDK, an image has three times this size.
    assert max(archive.stat().st_size for archive in checkout.glob("target/images/*.tar")) < 100 * 2**20


@pytest.mark.long
@pytest.mark.timeout(5400)
@pytest.mark.rotating("routes")
def test_reader_sees_a_pod_restarted_with_a_registry_on_the_oldest_kubernetes(checkout, environment, registry):
    page = checkout.parent / "quickstart.md"
    page.write_text(QUICKSTART.read_text(encoding="utf-8").replace("registry.example", registry), encoding="utf-8")
    Walkthrough(environment | {"KUBECONFIG": str(layout.KUBECONFIG)}, checkout=checkout, route="registry").follow(page)
