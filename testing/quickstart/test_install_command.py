"""./fusebox install, on a PATH with neither a JDK nor Go, where fakes record its calls to docker, kind and helm."""

import re
import shutil
import subprocess

import pytest

FAKES = {
    "docker": """
        echo "docker $*" >>"$CALLS"
        case $* in
          *"--output target/images"*)
            for name in agent operator; do echo "$BUILT" >target/images/$name-image.tar; done ;;
        esac
        [ "$1" != "${FAILING-}" ]""",
    "kind": 'echo "kind $*" >>"$CALLS"',
    "helm": """
        case $* in
          *--dry-run*) [ -z "${REFUSAL-}" ] || { printf '%s\\n' "$REFUSAL" >&2; exit 1; } ;;
          *) echo "helm $*" >>"$CALLS" ;;
        esac""",
    "kubectl": """
        case $1 in
          config) [ -n "$CONTEXT" ] && echo "$CONTEXT" ;;
          get) [ "$NODES" != down ] || { printf 'retrying\\nconnection refused\\n' >&2; exit 1; }
            for node in $NODES; do echo "architecture=$node"; done ;;
        esac""",
    "uname": 'if [ "$1" = -s ]; then echo "${MACHINE% *}"; else echo "${MACHINE#* }"; fi',
}
CHART = "helm upgrade --install fusebox helm/fusebox --kube-context {} --namespace fusebox-system --create-namespace"


def values_of(call):
    return dict(pair.split("=") for pair in re.search(r"--set=(\S+)", call)[1].split(","))


@pytest.fixture
def install(root, tmp_path):
    """Returns the finished process, and the calls that would have built or changed something."""
    checkout = tmp_path / "checkout"
    shutil.copytree(root / "tools/launch", checkout / "tools/launch")
    for name in ("fusebox", "pom.xml", "tools/version"):
        shutil.copy(root / name, checkout / name)
    (checkout / "target/images").mkdir(parents=True)
    for name in ("cat", "cksum", "date", "dirname", "grep", "paste", "sed", "sort", "tail"):
        (tmp_path / name).symlink_to(shutil.which(name))
    for name, body in FAKES.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{body}\n")
        (tmp_path / name).chmod(0o755)
    calls = tmp_path / "calls"
    calls.touch()
    usual = {"PATH": tmp_path, "CALLS": calls, "CONTEXT": "kind-try", "NODES": "amd64 amd64", "MACHINE": "Linux x86_64"}

    def run(line="", **variables):
        command = [checkout / "fusebox", "install", *line.split()]
        environment = usual | {"BUILT": "programs"} | variables
        done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=120)
        return done, calls.read_text().splitlines()

    return run


@pytest.mark.parametrize(
    ("machine", "nodes", "system", "architecture"),
    [
        ("Linux x86_64", "amd64", "linux", "amd64"),
        ("Linux aarch64", "arm64", "linux", "arm64"),
        ("Darwin arm64", "amd64", "darwin", "arm64"),
        ("Darwin x86_64", "arm64", "darwin", "amd64"),
    ],
)
def test_images_are_built_for_the_nodes_and_the_plugin_for_this_machine(install, machine, nodes, system, architecture):
    _, calls = install(MACHINE=machine, NODES=f"{nodes} {nodes}")
    assert f"--platform linux/{nodes} " in calls[0]
    assert f"--build-arg PLUGIN_OS={system} --build-arg PLUGIN_ARCH={architecture} " in calls[1]


def test_images_are_loaded_into_the_kind_of_the_context_before_the_chart_is_installed(install, version):
    done, calls = install()
    assert done.returncode == 0
    tags = (version, values_of(calls[-1])["image.tag"])
    assert [call for call in calls if call.startswith("kind")] == [
        *(f"kind load docker-image fusebox/{name}:{tag} --name try" for name in ("agent", "operator") for tag in tags),
        "kind load image-archive target/images/sample-image.tar --name try",
    ]
    assert re.fullmatch(rf"{CHART.format('kind-try')} --reset-then-reuse-values --set=\S+ --wait", calls[-1])


def test_chart_gets_the_images_that_were_pushed_and_the_given_values(install, version, tmp_path):
    (tmp_path / "kind").unlink()
    done, calls = install("--registry registry.example:5000/team/ --set imagePullSecrets[0].name=key", CONTEXT="cloud")
    registry, values = "registry.example:5000/team", values_of(calls[-1])
    assert done.returncode == 0
    assert calls[-1].startswith(CHART.format("cloud"))
    assert values["imagePullSecrets[0].name"] == "key"
    assert [call for call in calls if "push" in call] == [
        f"docker push {registry}/fusebox/{name}:{tag}"
        for name, key in (("agent", "agentImage"), ("operator", "image"))
        for tag in (version, values[f"{key}.tag"])
    ]
    assert values["image.registry"] == values["agentImage.registry"] == registry


def test_second_run_changes_the_tags_only_if_the_programs_have_changed(install, version):
    first, same, changed = (values_of(install(BUILT=built)[1][-1]) for built in ("old", "old", "new"))
    assert first == same
    for key in ("image", "agentImage"):
        assert changed[f"{key}.tag"].startswith(f"{version}-")
        assert changed[f"{key}.tag"] != first[f"{key}.tag"]
        # A digest or registry of an earlier installation would take the place of the new image.
        assert changed[f"{key}.digest"] == changed[f"{key}.registry"] == ""


@pytest.mark.parametrize(
    ("line", "variables", "said"),
    [
        ("--fast", {}, "unknown option '--fast'"),
        ("--registry", {}, "is not HOST"),
        ("--registry team", {}, "is not HOST"),
        ("--registry https://registry.example", {}, "is not HOST"),
        ("--registry registry.example/Team", {}, "lower-case"),
        ("--set replicas", {}, "is not KEY=VALUE"),
        ("", {"CONTEXT": ""}, "kind create cluster"),
        ("", {"CONTEXT": "cloud"}, "Add --registry"),
        ("", {"NODES": "down"}, "kind-try: connection refused"),
        ("", {"NODES": ""}, "no Linux node"),
        ("", {"NODES": "arm64 amd64 arm64"}, "both amd64 and arm64"),
        ("", {"NODES": "s390x"}, "nodes of s390x"),
        ("", {"MACHINE": "MINGW64_NT x86_64"}, "WSL"),
        ("--set replica=1", {"REFUSAL": "Error: wrong values:\n- replica is not allowed"}, "replica is not allowed"),
    ],
)
def test_bad_input_gets_one_line_and_changes_nothing(install, line, variables, said):
    done, calls = install(line, **variables)
    assert (done.returncode > 0, done.stdout, done.stderr.count("\n"), calls) == (True, "", 1, [])
    assert said in done.stderr


def test_missing_programs_are_named_in_one_line(install, tmp_path):
    for name in ("docker", "helm"):
        (tmp_path / name).unlink()
    done, _ = install()
    assert (done.returncode, done.stderr.count("\n")) == (1, 1)
    assert "missing on this machine: docker helm." in done.stderr


@pytest.mark.parametrize(
    ("failing", "said"), [("build", "emulation of arm64"), ("push", "docker login localhost:5000")]
)
def test_failed_build_or_push_names_a_remedy_and_installs_no_chart(install, failing, said):
    done, calls = install("--registry localhost:5000/team", FAILING=failing, NODES="arm64")
    assert done.returncode == 1
    assert said in done.stderr.splitlines()[-1]
    assert calls[-1].startswith(f"docker {failing}")
