"""Each file of a release does its job outside the checkout, in a folder with a space in its name."""

import os
import sys
import tarfile
import zipfile
from xml.etree import ElementTree

import pytest
import yaml
from driver.host import free_port
from release_support import DOWNLOADS, run

ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[os.uname().machine]


@pytest.fixture(scope="session")
def agent_program(release, version, tmp_path_factory):
    folder = tmp_path_factory.mktemp("My Tools")
    run("tar", "-xzf", release / f"fusebox-agent-{version}.tar.gz", "-C", folder)
    return folder / f"fusebox-agent-{version}/bin/fusebox-agent"


@pytest.fixture
def agent_environment(agent_program, local):
    """The environment in which a client reaches a released agent, which is the only member of the group trainer."""
    (agent,) = local.start([agent_program.parents[1]])
    return os.environ | {"FUSEBOX_ENDPOINT": agent.endpoint, "PYTHONPATH": ""}


def test_checksums_cover_every_file_and_verify(release):
    verified = run("sha256sum", "--check", "--strict", "SHA256SUMS", cwd=release, env=os.environ | {"LC_ALL": "C"})
    files = {file.name for file in release.iterdir()} - {"SHA256SUMS"}
    assert set(verified.stdout.splitlines()) == {f"{name}: OK" for name in files}


def test_folder_chart_agent_wheel_and_jar_each_hold_the_licence(release, root, version):
    licence = (root / "LICENSE").read_bytes()
    assert (release / "LICENSE").read_bytes() == licence
    with tarfile.open(release / f"fusebox-{version}.tgz") as chart:
        assert chart.extractfile("fusebox/LICENSE").read() == licence
    with tarfile.open(release / f"fusebox-agent-{version}.tar.gz") as agent:
        assert agent.extractfile(f"fusebox-agent-{version}/LICENSE").read() == licence
    with zipfile.ZipFile(release / f"fusebox_client-{version}-py3-none-any.whl") as wheel:
        assert [wheel.read(name) for name in wheel.namelist() if name.endswith("/LICENSE")] == [licence]
    with zipfile.ZipFile(release / f"fusebox-client-{version}.jar") as jar:
        assert jar.read("META-INF/LICENSE") == licence


def test_third_party_notices_name_go_and_every_library_of_the_agent(agent_program):
    home = agent_program.parents[1]
    notices = (home / "THIRD-PARTY-NOTICES.txt").read_text()
    listed = ["-".join(line.split(":")[1:3]) for line in notices.splitlines() if line.count(":") >= 3]
    libraries = [jar.name for jar in home.glob("lib/*.jar") if not jar.name.startswith("fusebox-")]
    assert libraries
    assert [name for name in libraries if not name.startswith(tuple(listed))] == []
    assert "The Go Authors" in notices
    assert "Protocol Buffers" in notices


def test_agent_prints_its_version_and_nothing_on_standard_error(agent_program, version):
    done = run(agent_program, "--version")
    assert (done.stdout.split()[-1], done.stderr) == (version, "")


def test_agent_with_a_class_archive_that_does_not_fit_prints_nothing_on_standard_error(agent_program, tmp_path):
    # A plain copy changes the jars' times, which the class archive has recorded.
    run("cp", "-R", agent_program.parents[1], tmp_path / "a copy")
    assert run(tmp_path / "a copy/bin/fusebox-agent", "--version").stderr == ""


@pytest.mark.parametrize(("architecture", "elf_machine"), [("amd64", 62), ("arm64", 183)])
def test_fusebox_run_is_built_for_the_architecture_in_its_name(release, architecture, elf_machine):
    header = (release / f"fusebox-run-linux-{architecture}").read_bytes()[:20]
    assert (header[:4], header[18]) == (b"\x7fELF", elf_machine)


def test_fusebox_run_prints_the_version(release, version):
    assert run(release / f"fusebox-run-linux-{ARCHITECTURE}", "--version").stdout.split()[-1] == version


def test_krew_manifest_names_an_archive_with_the_plugin_and_all_its_licences(release, root, version, tmp_path):
    (platform,) = yaml.safe_load((release / "krew-fusebox.yaml").read_text())["spec"]["platforms"]
    name = f"kubectl-fusebox-{version}-linux-{ARCHITECTURE}.tar.gz"
    assert platform["selector"]["matchLabels"] == {"os": "linux", "arch": ARCHITECTURE}
    assert platform["uri"] == DOWNLOADS + name
    assert platform["sha256"] == run("sha256sum", release / name).stdout.split()[0]
    run("tar", "-xzf", release / name, "-C", tmp_path)
    assert run(tmp_path / platform["bin"], "version").stdout.split()[-1] == version
    assert (tmp_path / "LICENSE").read_bytes() == (root / "LICENSE").read_bytes()
    parts = run(root / "tools/go", "version", "-m", tmp_path / platform["bin"]).stdout.splitlines()
    modules = [" ".join(line.split()[1:3]) for line in parts if line.startswith("\tdep")]
    notices = (tmp_path / "THIRD-PARTY-NOTICES.txt").read_text()
    assert modules
    assert [module for module in modules if module not in notices] == []


def test_plugin_of_the_archive_injects_the_agent_and_checks_a_manifest_outside_the_checkout(
    release, root, version, tmp_path
):
    run("tar", "-xzf", release / f"kubectl-fusebox-{version}-linux-{ARCHITECTURE}.tar.gz", "-C", tmp_path)
    plugin, sample = tmp_path / "kubectl-fusebox", (root / "deploy/samples/service.yaml").read_text()
    alone = {"cwd": tmp_path, "env": os.environ | {"KUBECONFIG": str(tmp_path / "none")}}
    injected = run(plugin, "inject", "--offline", "-f", "-", input=sample, **alone).stdout
    assert f"fusebox/agent:{version}" in injected
    run(plugin, "check", "-f", "-", input=injected, **alone)


def test_fusebox_run_with_members_gives_two_hosts_their_ranks_through_the_released_agent(release, agent_program, local):
    hosts = ["127.0.0.2", "127.0.0.3"]
    job = [release / f"fusebox-run-linux-{ARCHITECTURE}", "--members", ",".join(hosts)]
    job += ["--members-port", free_port()]
    command = ["--", "sh", "-c", 'echo "$FUSEBOX_RANK of $FUSEBOX_WORLD_SIZE"']
    members = [local.spawn([*job, "--self", host, *command], FUSEBOX_AGENT=agent_program) for host in hosts]
    assert [member.wait() for member in members] == [0, 0]
    assert [member.output().splitlines()[-1:] for member in members] == [["0 of 2"], ["1 of 2"]]


def test_wheel_replaces_the_previous_client_and_talks_to_the_released_agent(
    release, root, version, agent_environment, tmp_path
):
    previous = (root / "testing/compat/releases.tsv").read_text().split()[-1]
    run("git", "archive", "--output", tmp_path / "previous.tar", previous, "client/python", cwd=root)
    run("tar", "-xf", "previous.tar", cwd=tmp_path)
    run(sys.executable, "-m", "venv", "--without-pip", tmp_path / "my venv")
    python = tmp_path / "my venv/bin/python"
    install = [sys.executable, "-m", "pip", "--python", python, "install", "--upgrade"]
    run(*install, tmp_path / "client/python")
    run(*install, release / f"fusebox_client-{version}-py3-none-any.whl")

    program = (
        "import fusebox; print(fusebox.__version__, fusebox.Agent(timeout=300).await_('trainer', timeout=300).rank)"
    )
    assert run(python, "-c", program, cwd=tmp_path, env=agent_environment).stdout == f"{version} 0\n"


def test_java_program_compiles_against_the_jar_and_talks_to_the_released_agent(
    release, root, version, agent_environment, tmp_path
):
    (tmp_path / "Rank.java").write_text("""
        import dev.fusebox.client.Agent;
        import java.time.Duration;

        class Rank {
            public static void main(String[] arguments) throws Exception {
                Duration timeout = Duration.ofMinutes(5);
                int rank = Agent.local().withTimeout(timeout).await("trainer", 1, timeout).rank();
                System.out.println(Agent.class.getPackage().getImplementationVersion() + " " + rank);
            }
        }""")
    java = run(root / "tools/image/jdk").stdout.strip() + "/bin/java"
    done = run(java, "-cp", release / f"fusebox-client-{version}.jar", "Rank.java", cwd=tmp_path, env=agent_environment)
    assert done.stdout == f"{version} 0\n"


def test_java_clients_pom_names_its_version_and_needs_no_other_pom_of_fusebox(release, version):
    text = (release / f"fusebox-client-{version}.pom").read_text()
    pom = ElementTree.fromstring(text)
    coordinates = [pom.findtext("{*}" + name) for name in ("groupId", "artifactId", "version")]
    assert coordinates == ["dev.fusebox", "fusebox-client", version]
    assert "${" not in text
    assert pom.find("{*}parent") is None
    assert "dev.fusebox" not in [group.text for group in pom.findall("{*}dependencies/*/{*}groupId")]
