"""How the plugin chooses the namespace, and what an account with rights in only one namespace gets."""

import pytest

GROUP_COMMANDS = ["status", "why", "cost", "matrix", "pause", "resume"]
LIST_COMMANDS = ["status", "cost", "pause --all", "resume --all"]


@pytest.fixture
def tenant(program):
    """The account has rights in the namespace b only, and its current namespace is another."""
    program.state["own_namespace"] = "b"
    return program


def test_status_lists_all_namespaces_without_n(program):
    assert [row.split()[:2] for row in program.rows("status")] == [["a", "first"], ["a", "second"], ["b", "third"]]


@pytest.mark.parametrize("option", ["-n b", "-nb", "-n=b", "--namespace b", "--namespace=b"])
@pytest.mark.parametrize("line", ["status {}", "{} status"], ids=["after", "before"])
def test_status_lists_only_the_namespace_given_in_any_form_and_position(program, line, option):
    assert [row.split()[0] for row in program.rows(*line.format(option).split())] == ["third"]


def test_status_lists_only_the_named_group(program):
    assert [row.split()[0] for row in program.rows("status", "a/second")] == ["second"]


@pytest.mark.parametrize("group", ["third -n b", "-n b third", "b/third", "b/third -n b"])
@pytest.mark.parametrize("command", GROUP_COMMANDS)
def test_tenant_can_use_each_command_on_a_group_of_its_namespace(tenant, command, group):
    done = tenant.run(command, *group.split())
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.parametrize("line", LIST_COMMANDS)
def test_tenant_covers_its_namespace_with_n(tenant, line):
    done = tenant.run(*line.split(), "-n", "b")
    assert (done.returncode, done.stderr) == (0, "")
    assert "third" in done.stdout


@pytest.mark.parametrize("line", LIST_COMMANDS)
def test_tenant_without_n_covers_its_current_namespace_and_is_told_so(tenant, line):
    tenant.state["current_namespace"] = "b"
    done = tenant.run(*line.split())
    assert done.returncode == 0
    assert "third" in done.stdout
    assert "covers only the current one" in done.stderr


def test_pause_of_namespace_slash_name_changes_only_that_group(program):
    program.output("pause", "a/second", "--reason", "Kim looks")
    assert program.pauses() == {"a/first": [], "a/second": ["Kim looks"], "b/third": []}


@pytest.mark.parametrize("group", ["a/first -n b", "/first", "a/", "a/first/x"])
def test_pause_refuses_a_malformed_or_contradictory_group_in_one_line(program, group):
    done = program.run("pause", *group.split())
    assert (done.returncode, len(done.stderr.splitlines())) == (2, 1)
    assert not any(program.pauses().values())


@pytest.mark.parametrize("line", [*(f"{command} first" for command in GROUP_COMMANDS), *LIST_COMMANDS])
def test_each_command_reports_a_forbidden_namespace_as_forbidden(tenant, line):
    done = tenant.run(*line.split(), "-n", "a")
    assert (done.returncode, done.stdout) == (1, "")
    assert "your account may not read FailureGroups in namespace a" in done.stderr


@pytest.mark.parametrize("command", GROUP_COMMANDS)
def test_each_command_reports_a_missing_group_as_missing(program, command):
    done = program.run(command, "fourth", "-n", "a")
    assert (done.returncode, done.stdout) == (1, "")
    assert "there is no FailureGroup fourth in namespace a" in done.stderr


def test_status_says_that_fusebox_is_not_installed_when_the_definition_is_missing(program):
    program.state["has_crd"] = False
    done = program.run("status")
    assert done.returncode == 1
    assert "Fusebox is not installed" in done.stderr


@pytest.mark.parametrize("line", ["check", "check -n b"])
def test_check_tells_a_tenant_that_the_operator_is_unknown_and_not_missing(tenant, line):
    output = tenant.output(*line.split())
    assert "ok       the CustomResourceDefinition" in output
    assert "unknown  an operator that is ready" in output


def test_check_finds_the_operator_in_the_only_namespace_of_the_account(program):
    program.state["own_namespace"] = "fusebox-system"
    assert "ok       an operator that is ready" in program.output("check", "-n", "fusebox-system")


def test_check_with_n_still_finds_the_operator_of_another_namespace(program):
    output = program.output("check", "-n", "b")
    assert "ok       an operator that is ready" in output
    assert "ok       access to the FailureGroups of namespace b" in output


def test_check_fails_when_the_groups_of_the_given_namespace_are_forbidden(tenant):
    done = tenant.run("check", "-n", "a")
    assert done.returncode == 1
    assert "denied   access to the FailureGroups of namespace a" in done.stdout


@pytest.mark.parametrize(
    "line", ["frobnicate", "status --frobnicate", "status -n", "status -o xml", "why", "why a b", "pause a --all"]
)
def test_wrong_command_line_gets_one_line_and_makes_no_request(program, line):
    done = program.run(*line.split())
    assert (done.returncode, done.stdout, len(done.stderr.splitlines()), program.requests) == (2, "", 1, [])
