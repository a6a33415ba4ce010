"""The references of incidents and of the agent's view agree with the code."""

from repository_text import AGENT, find_all, read, section

INCIDENTS = "docs/reference/incidents.md"
VIEW = "docs/reference/view.md"
HEALTH = "operator/src/main/java/dev/fusebox/operator/health/incident/"
WORD_IN_TABLE = r"^\| `([A-Z]\w+)`"


def constants(path: str) -> set[str]:
    """Returns the constants of the file's enum, as the status and the view spell them."""
    return {name.title().replace("_", "") for name in find_all(r"^ +([A-Z_]+)[,;]?$", read(path))}


def test_incidents_page_lists_exactly_the_events_of_a_timeline() -> None:
    assert find_all(WORD_IN_TABLE, section(INCIDENTS, "The timeline")) == constants(HEALTH + "TimelineEvent.java")


def test_incidents_page_lists_exactly_the_kinds_of_failure_of_operator_and_agent() -> None:
    words = constants(HEALTH + "FailureKind.java")
    assert find_all(r'"([A-Z]\w+)"', read(AGENT + "health/ObservedBurn.java")) <= words
    assert find_all(WORD_IN_TABLE, section(INCIDENTS, "How a member failed")) == words


def test_api_page_lists_exactly_the_triggers() -> None:
    triggers = constants("core/src/main/java/dev/fusebox/core/fuse/Trigger.java") - {"None"}
    assert find_all(WORD_IN_TABLE, section("docs/reference/agent-api.md", "Triggers")) == triggers


def test_view_page_lists_exactly_the_fields_of_the_view() -> None:
    fields = find_all(r'write\w+\(\s*"(\w+)"', read(AGENT + "health/ViewJson.java"))
    assert find_all(r"`(\w+)`", section(VIEW, "Fields")) == fields


def test_view_page_lists_exactly_the_links_and_roles() -> None:
    links = constants("core/src/main/java/dev/fusebox/core/member/Contact.java")
    roles = find_all(r'"([A-Z]\w+)"', read(AGENT + "health/ViewJson.java"))
    assert find_all(WORD_IN_TABLE, section(VIEW, "Links")) == links
    assert find_all(WORD_IN_TABLE, section(VIEW, "Roles")) == roles
