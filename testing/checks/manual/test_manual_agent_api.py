"""The reference of the agent's HTTP API agrees with the agent's code."""

import re

import pytest
from repository_text import AGENT, code_spans, find_all, read, section

PAGE = "docs/reference/agent-api.md"
SUPERVISOR_PAGE = "docs/develop/supervisor.md"
CODE = AGENT + "local/*.java"
HTTP_METHOD = r'"(GET|POST)"|\bpost\('


def on_both_pages(title: str) -> str:
    """What only fusebox-run uses stands on a page for developers."""
    return section(PAGE, title) + section(SUPERVISOR_PAGE, title)


def test_api_page_lists_exactly_the_routes_of_the_agent():
    code = read(AGENT + "local/LocalApi.java")
    routes = set()
    for branch in re.split(r"if \(request\.hasPath\(", code)[1:]:
        path = "/".join(re.findall(r'"([^"]+)"', branch.partition(")")[0])).replace("*", "GROUP")
        methods = re.findall(HTTP_METHOD, branch)[:1]
        if not methods:  # A route with several methods has a handler of its own.
            handler = re.search(r"(\w+)\(request, responder\)", branch)[1]
            methods = re.findall(HTTP_METHOD, code.partition(f"void {handler}(")[2].partition("\n    }")[0])
        routes |= {f"{method or 'POST'} /{path}" for method in methods}
    assert find_all(r"`((?:GET|POST) /[^`]+)`", on_both_pages("Routes")) == routes


def test_api_page_lists_every_parameter_that_the_agent_reads():
    getter = r"fields\.get(?:OrDefault)?\(|\)\)\.getOrDefault\(|get\(\)\.getOrDefault\(|number\(\w+, "
    parameters = find_all(rf'(?:{getter})"(\w+)"', read(CODE))
    assert parameters - code_spans(on_both_pages("Routes")) == set()


def test_api_page_lists_every_error_status_that_the_agent_sends():
    statuses = find_all(r"\.error\(\s*(\d{3})", read(CODE))
    assert statuses - find_all(r"\b\d{3}\b", section(PAGE, "Errors")) == set()


def test_api_page_names_every_header_that_the_agent_reads():
    headers = find_all(r'\.header\("([\w-]+)"', read(CODE))
    assert headers - code_spans(read(PAGE).lower()) == set()


def test_api_page_lists_exactly_the_events_of_the_agent():
    events = find_all(r'"([a-z]+-[a-z]+)"', read(AGENT + "local/NoticeEventMapper.java"))
    assert find_all(r"`([a-z]+-[a-z]+)`", section(PAGE, "Events")) == events


def test_api_page_lists_exactly_the_json_fields_that_the_agent_writes():
    fields = find_all(r'(?:write\w*Field\w*\(\s*|writeMembers\(json, )"(\w+)"', read(CODE))
    event_table = "\n".join(find_all(r"^\|.*", section(PAGE, "Events")))
    assert find_all(r"`([a-z]\w+)`", on_both_pages("Objects") + event_table) == fields


def test_api_page_lists_exactly_the_states_and_reasons_that_the_agent_writes():
    # A pod that ends as planned gets no event, so that reason never appears.
    constants = find_all(r'(?:->|=) "([A-Z]\w+)";', read(AGENT + "local/GroupJson.java")) - {"PodEnding"}
    assert find_all(r"`([A-Z]\w+)`", on_both_pages("Objects") + section(PAGE, "Events")) == constants


def test_api_page_lists_exactly_the_status_files_that_the_agent_writes():
    files = find_all(r'replace\(group, "([\w.]+)"', read(AGENT + "notice/GroupStatusFiles.java"))
    assert find_all(r"^\| `([\w.]+)`", section(PAGE, "Files")) == files


LIMITS = {
    "MAX_SUBSCRIBERS": "{} event streams",
    "MAX_HELD": "{} lifelines",
    "MAX_WAITING": "{} waiting",
    "CAPACITY": "keeps {} events",
    "MAX_REASON_LENGTH": "at most {} characters",
    "MAX_MILLISECONDS": "at most {})",
    "DEFAULT_MILLISECONDS": "({},",
}


@pytest.mark.parametrize("constant", LIMITS)
def test_api_page_states_the_same_limit_as_the_code(constant):
    (limit,) = find_all(rf"\b{constant} = ([\d_]+);", read(CODE))
    assert LIMITS[constant].format(limit.replace("_", "")) in " ".join(read(PAGE).split())
