"""The manual documents every metric, alert, option, command, label, port and chart value of the code.

Java tests do the same for the FailureGroup's fields (api), its conditions and events (DocumentedTest), and the reasons
of the repair rules (RulesTest). Where a table is generated, these tests show that the generator has missed nothing.
"""

import re

from repository_text import (
    AGENT,
    OPERATOR,
    USER_PAGES,
    VALUES,
    agent_metrics,
    code_lines,
    code_spans,
    find_all,
    operator_metrics,
    read,
    section,
    table_rows,
)

AGENT_PAGE = "docs/reference/agent.md"
ENUM_CONSTANT = r"^    ([A-Z_]+),?$"
OPTION = r"`--([a-z-]+)"
# Names below fusebox.dev/ that are no labels, annotations or taints for users.
INTERNAL_NAMES = {"life", "operator", "undo-cordons", "agents-address", "takeover-token", "v"}


def lower_case(names):
    return {name.lower() for name in names}


def test_agent_page_lists_every_metric_of_the_agent():
    assert agent_metrics() - code_spans(section(AGENT_PAGE, "Metrics")) == set()


def test_agent_page_lists_every_outcome_of_a_restart():
    outcomes = lower_case(find_all(ENUM_CONSTANT, read(AGENT + "restart/RestartOutcome.java")))
    assert outcomes - code_spans(section(AGENT_PAGE, "Metrics")) == set()


def test_developer_page_lists_every_reason_for_a_dropped_message():
    of_agent = find_all(ENUM_CONSTANT, read(AGENT + "count/DropReason.java"))
    of_core = find_all(r"DROPPED_([A-Z_]+)", read("core/src/main/**/MetricCounter.java"))
    assert lower_case(of_agent | of_core) - code_spans(section("docs/develop/agent.md", "Drop reasons")) == set()


def test_pages_for_users_name_every_metric_of_the_operator():
    assert operator_metrics() - code_spans(read(*USER_PAGES)) == set()


def test_runbooks_cover_exactly_the_alerts_of_the_chart():
    alerts = find_all(r"- alert: (\w+)", read("helm/fusebox/files/alerts.yaml"))
    assert find_all(r"^## (Fusebox\w+)", read("docs/operate/runbooks.md")) == alerts


def test_runbook_covers_exactly_the_reasons_for_stalled() -> None:
    kinds = read(OPERATOR + "health/model/RemediationView.java").partition("Reasons of the condition Stalled")[2]
    of_stalls = {name.replace("_", "") for name in find_all(r"^ +([A-Z_]+),?$", kinds.partition("}")[0])}
    rows = table_rows(section("docs/operate/runbooks.md", "FuseboxGroupStalled"))
    covered = code_spans("\n".join(row[0] for row in rows))
    assert lower_case(covered) == lower_case(of_stalls | {"InvalidSpec", "UnknownValue"})


def test_agent_page_lists_exactly_the_options_of_the_agent():
    options = find_all(r'(?:withValue|flag)\(\s*"([\w-]+)"', read(AGENT + "CommandLineArguments.java"))
    assert find_all(OPTION, section(AGENT_PAGE, "Options")) == options


def test_option_table_lists_exactly_the_options_of_fusebox_run():
    definition = r'(?:flags\.\w+\(|\w+Var\(flags, )(?:&[\w.]+, )?"([\w-]+)"'
    options = find_all(definition, read("run/internal/options/options.go"))
    first_column = "\n".join(row[0] for row in table_rows(section("docs/reference/run.md", "Options")))
    assert find_all(OPTION, first_column) - {"help"} == options


def test_developer_page_lists_exactly_the_options_of_the_operator():
    options = find_all(r'names = "--([\w-]+)"', read(OPERATOR + "Main.java"))
    assert find_all(OPTION, section("docs/develop/README.md", "The operator's options")) == options


def test_pages_for_users_name_exactly_the_commands_of_the_plugin():
    commands = find_all(r'Use: +"([a-z]+)[ "]', read("plugin/internal/command/*.go")) | {"completion"}
    text = read(*USER_PAGES)
    printed = "\n".join([*code_spans(text), *code_lines(text)])
    assert find_all(r"^(?:\$ )?kubectl fusebox ([a-z]+)", printed) == commands


def test_plugin_page_lists_exactly_the_labels_and_annotations_of_the_code():
    label = r"(?<!secrets/)fusebox\.dev/([a-z-]+)"
    labels = find_all(label, read(OPERATOR + "**/*.java", "helm/fusebox/templates/*")) - INTERNAL_NAMES
    assert find_all(label, read("docs/reference/kubectl.md")) == labels


def test_network_page_lists_every_port_of_the_chart():
    ports = find_all(r"containerPort: (\d+)", read("helm/fusebox/templates/*"))
    assert ports - find_all(r"\| (\d+)", read("docs/operate/registries.md")) == set()


def test_every_chart_value_has_a_comment_above_it_or_above_its_block():
    uncommented = []
    commented = False
    for line in read(VALUES).splitlines():
        commented = line.lstrip().startswith("#") or (commented and bool(line))
        if re.match(r" *\w+: \S", line) and not commented:
            uncommented.append(line)
    assert uncommented == []
