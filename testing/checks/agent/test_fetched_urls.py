"""What a program of the pod can do if it only fetches a URL, as a webhook or a link preview does."""

import socket

import pytest
from driver import until
from driver.agents import GROUP

LIMIT = 16


@pytest.mark.parametrize("route", ["terminating", "leave"])
def test_webhook_cannot_hide_a_later_crash(agent, route):
    lifeline = agent.request("GET", "/v1/lifeline")
    status = agent.post(f"/v1/{route}", {"text": "build finished"}, {"Content-Type": "application/json"})
    lifeline.close()
    assert (status, agent.outcome()) == (403, "ApplicationFailed")


def test_leave_with_fields_of_the_applications_own_is_accepted(agent):
    lifeline = agent.request("GET", "/v1/lifeline")
    status = agent.post("/v1/leave", {"exitCode": 0})
    lifeline.close()
    assert (status, agent.outcome()) == (204, "Left")


def test_client_header_is_demanded_by_changing_routes_and_not_by_reading_routes(agent):
    posts = ["leave", "normal-exit", "terminating", "restarting", "restarted", "progress", "diagnosis", "busy"]
    posts += [f"groups/{GROUP}/signal", f"groups/{GROUP}/failure"]
    expected = {("POST", route): 403 for route in posts} | {("GET", "lifeline"): 403}
    expected |= {("GET", route): 200 for route in ["groups", f"groups/{GROUP}", f"groups/{GROUP}/await", "events"]}
    expected["GET", f"groups/{GROUP}/first-error"] = 404

    answered = {(method, route): agent.request(method, f"/v1/{route}", headers={}).status for method, route in expected}

    assert answered == expected
    assert agent.group()["fuse"] == "Intact"


def test_application_gets_an_event_stream_when_fetches_without_the_header_hold_all_of_theirs(agent):
    fetched = [agent.request("GET", "/v1/events", headers={}).status for _ in range(LIMIT + 1)]
    own = [agent.request("GET", "/v1/events").status for _ in range(LIMIT + 1)]
    assert fetched == own == [200] * LIMIT + [429]


def test_application_can_await_when_fetches_without_the_header_hold_all_of_their_waits(agent, local):
    path = f"/v1/groups/{GROUP}/await"
    request = f"GET {path}?epoch=2&timeoutMilliseconds=300000 HTTP/1.1\r\nHost: localhost\r\n\r\n".encode()
    for _ in range(LIMIT):
        local.enter_context(socket.create_connection(("127.0.0.1", agent.port))).sendall(request)

    def is_full():
        with agent.request("GET", path, headers={}) as response:
            return response.status == 429

    until("all waits without the header to be taken", is_full)
    assert agent.request("GET", path).status == 200
