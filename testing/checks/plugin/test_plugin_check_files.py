"""kubectl fusebox check -f: the faulty set-ups with their remedies, the samples, and the command's input and output."""

import json
import re
import subprocess
import textwrap
from pathlib import Path

import pytest
import yaml
from printed_remedies import apply_remedy, at

ROOT = Path(__file__).resolve().parents[3]
SETUPS = Path(__file__).parent / "faulty-setups"
LISTED = {each["name"]: each for each in yaml.safe_load((SETUPS / "list.yaml").read_text())}
REASONS = {
    "labels-on-workload": {"MisplacedLabel"},
    "labels-on-job-template": {"MisplacedLabel"},
    "labels-as-annotations": {"MisplacedLabel"},
    "run-without-group": {"GroupLabelMissing"},
    "wrong-domain": {"MistypedKey"},
    "capitalised-profile": {"MistypedValue"},
    "no-command": {"CommandNotWrapped"},
    "network-daemon-first": {"DeviceContainerNotWrapped"},
    "host-network": {"CommandNotWrapped"},
    "liveness-probe": {"LivenessProbe"},
    "script-hides-crash": {"ScriptHidesCrash"},
    "master-without-labels": {"AgentMissing"},
    "no-retry-unattended": {"PodsNotReplaceable"},
    "init-waits-for-master": {"InitContainerWaits"},
    "serving-in-order": {"ReadinessNotApplied"},
}
DAEMON_FIRST = (SETUPS / "network-daemon-first.yaml").read_text()
SOUND = (ROOT / "deploy/samples/tutorial/job.yaml").read_text()


def setups(shows):
    return [name for name, each in LISTED.items() if each["shows"] == shows]


def printed_manifests():
    pages = [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]
    return [
        pytest.param(textwrap.dedent(block), id=f"{page.relative_to(ROOT)}-{number}")
        for page in pages
        for number, block in enumerate(re.findall(r"^ *```yaml\n(.*?)^ *```", page.read_text(), re.M | re.S))
        if re.search(r"^kind: ", textwrap.dedent(block), re.M)
    ]


@pytest.fixture
def plugin(kubectl_fusebox, tmp_path):
    """Runs the plugin with a kubeconfig that cannot be read."""
    (tmp_path / "kubeconfig").write_text("{")

    def run(*words, stdin=""):
        command, environment = [kubectl_fusebox, *words], {"KUBECONFIG": str(tmp_path / "kubeconfig")}
        return subprocess.run(command, env=environment, input=stdin, capture_output=True, text=True, timeout=120)

    return run


def report_on(plugin, text):
    done = plugin("check", "-f", "-", "-o", "json", stdin=text)
    report = json.loads(done.stdout)
    assert (done.returncode, done.stderr) == (1 if report["errors"] else 0, "")
    return report


def findings_in(plugin, text):
    return [finding for each in report_on(plugin, text)["objects"] for finding in each["findings"]]


def test_each_of_the_twenty_listed_setups_has_a_manifest():
    assert {file.stem for file in SETUPS.iterdir()} == {*LISTED, "list"}
    assert len(LISTED) == 20


@pytest.mark.parametrize("name", setups("manifest"))
def test_faulty_setup_is_found_and_its_printed_remedy_protects_the_right_container(plugin, name):
    text = (SETUPS / f"{name}.yaml").read_text()
    findings, workload = findings_in(plugin, text), yaml.safe_load(text)
    assert {finding["reason"] for finding in findings} == REASONS[name]
    printed = " ".join(plugin("check", "-f", "-", stdin=text).stdout.split())
    for finding in findings:
        assert f"{finding['message']} Remedy: {finding['remedy']}" in printed
        apply_remedy(workload, finding)

    (remedied,) = report_on(plugin, json.dumps(workload))["objects"]
    assert remedied["findings"] == []
    injected = plugin("inject", "--offline", "-f", "-", stdin=json.dumps(workload))
    assert "Warning" not in injected.stderr
    assert findings_in(plugin, injected.stdout) == []
    assert remedied["templates"]
    for template in remedied["templates"]:
        spec = at(json.loads(injected.stdout), template["path"])["spec"]
        wrapped = [each["name"] for each in spec["containers"] if each["command"][0].endswith("/fusebox-run")]
        assert wrapped == [template["wrapped"]] == [LISTED[name]["container"]]
        assert spec["initContainers"][-1]["name"] == "fusebox-agent"


@pytest.mark.parametrize("name", setups("cluster"))
def test_setup_whose_fault_is_in_the_cluster_gets_no_false_complaint(plugin, name):
    assert findings_in(plugin, (SETUPS / f"{name}.yaml").read_text()) == []


@pytest.mark.parametrize("sample", sorted((ROOT / "deploy/samples").rglob("*.yaml")), ids=lambda file: file.name)
def test_sample_gets_no_complaint_before_or_after_inject(plugin, sample):
    assert findings_in(plugin, sample.read_text()) == []
    assert findings_in(plugin, plugin("inject", "--offline", "-f", sample).stdout) == []


@pytest.mark.parametrize("text", printed_manifests())
def test_manifest_in_the_manual_gets_no_complaint(plugin, text):
    assert findings_in(plugin, text) == []


def test_options_in_the_manual_get_no_complaint(plugin):
    pages = "\n".join(page.read_text() for page in (ROOT / "docs").rglob("*.md"))
    printed = re.findall(r"^ *(fusebox.dev/run-options: .*)", pages, re.M)
    assert printed
    for line in printed:
        (job,) = (each for each in yaml.safe_load_all(SOUND) if each["kind"] == "Job")
        job["spec"]["template"]["metadata"]["annotations"] = yaml.safe_load(line)
        assert findings_in(plugin, json.dumps(job)) == []


def test_shared_manifests_have_the_policy_of_the_page_for_jobs():
    blocks = re.findall(r"```yaml\n(.*?)```", (ROOT / "docs/workloads/job.md").read_text(), re.S)
    (policy,) = (yaml.safe_load(block) for block in blocks if re.search("^podFailurePolicy", block, re.M))
    job, job_set, _ = yaml.safe_load_all((ROOT / "testing/manifests/guide.yaml").read_text())
    for spec in job["spec"], at(job_set, "spec.replicatedJobs[0].template.spec"):
        assert policy.items() <= spec.items()


def two_jobs():
    (job,) = (each for each in yaml.safe_load_all(SOUND) if each["kind"] == "Job")
    items = [{"metadata": {"name": name}, "spec": json.loads(json.dumps(job["spec"]))} for name in "ab"]
    listed = {"apiVersion": "batch/v1", "kind": "JobList", "items": items}
    return {
        "a JobList in YAML": yaml.safe_dump(listed),
        "a JobList in JSON": json.dumps(listed),
        "marks after separators": "---\n".join("\ufeff" + yaml.safe_dump(job | each) for each in items),
        "marks before separators": "".join("\ufeff---\n" + yaml.safe_dump(job | each) for each in items),
        "marks without separators": "".join("\ufeff# A job.\n" + yaml.safe_dump(job | each) for each in items),
        "marks in JSON": "".join("\ufeff" + json.dumps(job | each) for each in items),
    }


@pytest.mark.parametrize("form", two_jobs())
def test_each_job_of_a_typed_list_or_of_joined_files_is_checked_and_injected(plugin, form):
    text = two_jobs()[form]
    injected = plugin("inject", "--offline", "-f", "-", stdin=text).stdout
    assert (injected.count("--agent-wait"), injected.count("\ufeff")) == (2, 0)
    for report in report_on(plugin, text), report_on(plugin, injected):
        found = [(each["kind"], each["name"], each["findings"], "notChecked" in each) for each in report["objects"]]
        assert found == [("Job", name, [], False) for name in "ab"]


def test_manual_explains_exactly_the_reasons_of_the_code():
    reasons = re.findall(r'Reason = "(\w+)"', (ROOT / "plugin/internal/lint/finding.go").read_text())
    section = (ROOT / "docs/reference/kubectl.md").read_text().partition("\n## check -f\n")[2].partition("\n## ")[0]
    assert sorted(re.findall(r"^\| `([A-Z]\w+)` \|", section, re.M)) == sorted(reasons)


def test_manual_shows_the_real_output(plugin):
    output = plugin("check", "-f", "-", stdin=DAEMON_FIRST).stdout.replace("standard input", "job.yaml")
    assert output in (ROOT / "docs/reference/kubectl.md").read_text()


def test_no_line_has_more_than_100_columns_or_a_control_character(plugin):
    text = "\n---\n".join((SETUPS / f"{name}.yaml").read_text() for name in LISTED)
    output = plugin("check", "-f", "-", stdin=text.replace("name: pretrain", f'name: "\\e[2J{"x" * 250}"')).stdout
    assert max(map(len, output.splitlines())) <= 100
    assert "\x1b" not in output


def test_workload_without_labels_is_named_as_unprotected_and_is_no_error(plugin):
    done = plugin("check", "-f", ROOT / "deploy/samples/kueue/urgent.yaml")
    assert done.returncode == 0
    assert re.search(r"JobSet urgent in.*\(workers\) Unprotected.*Only a cluster can tell", done.stdout, re.S)


def test_folder_file_and_standard_input_are_checked_together(plugin, tmp_path):
    (tmp_path / "my jobs").mkdir()
    (tmp_path / "my jobs/a.yml").write_text(SOUND.replace("fusebox.dev/group: unattended", ""))
    (tmp_path / "my jobs/notes.txt").write_text("no manifest")
    (tmp_path / "b").write_text(SOUND, encoding="utf-16", newline="\r\n")
    namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: ml, labels: {fusebox.dev/group: training}}}"
    files = ["-f", tmp_path / "my jobs", "-f", tmp_path / "b", "-f", "-"]
    report = json.loads(plugin("check", *files, "-n", "ml", "-o", "json", stdin=namespace).stdout)
    assert [(Path(each["file"]).name, each["findings"]) for each in report["objects"]] == [("a.yml", []), ("b", [])]
    assert report["otherObjects"] == 5


@pytest.mark.parametrize(
    ("words", "text", "code", "reason"),
    [
        (["-f", "absent.yaml"], "", 1, "absent.yaml: no such file"),
        (["-f", "-"], "", 1, "it holds no object"),
        (["-f", "-"], "kind: Job\n\tspec: 1\n", 1, "not valid YAML: line 2"),
        (["-f", "-"], "{kind: List, items: [{spec: {}}]}", 1, "an item of the List at line 1 has no kind"),
        (["-f", "-"], f"kind: Service\n---\n{SOUND}".replace("\n", "\r"), 1, "save the file with LF or CRLF"),
        (["-f", "-"], "{apiVersion: fusebox.dev/v1alpha1, kind: Failuregroup}", 1, "write the kind FailureGroup"),
        (["-f", ROOT / "plugin/cmd"], "", 1, "has no file that ends with .yaml"),
        (["-f", "-", "job/train"], SOUND, 2, "-f"),
    ],
    ids=range(8),
)
def test_bad_input_gets_one_line_and_no_report(plugin, words, text, code, reason):
    done = plugin("check", *words, stdin=text)
    assert (done.returncode, done.stdout, len(done.stderr.splitlines())) == (code, "", 1)
    assert reason in done.stderr
