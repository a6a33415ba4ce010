"""Which requests the dashboard answers, and which command lines it refuses."""

import contextlib
import http.client
import re
from pathlib import Path
from urllib.parse import urlsplit

import pytest

ROUTES = ["", "main.js", "events", "report?group=ml/trainer"]


@pytest.fixture
def url(dashboard):
    return urlsplit(dashboard())


@pytest.fixture
def ask(url):
    """Sends one request to the dashboard. Its connection stays open until the test ends."""

    def send(path, method="GET", host=url.netloc):
        connection = stack.enter_context(contextlib.closing(http.client.HTTPConnection(url.netloc, timeout=60)))
        connection.request(method, path, headers={"Host": host})
        return connection.getresponse()

    with contextlib.ExitStack() as stack:
        yield send


def test_dashboard_listens_only_on_loopback_with_a_new_token_each_time(url, dashboard):
    sockets = "".join(table.read_text() for table in Path("/proc/net").glob("tcp*"))
    assert re.findall(rf"(\w+):{url.port:04X} 0+:0000 0A", sockets) == ["0100007F"]
    assert re.fullmatch("/[A-Z2-7]{26,}/", url.path)
    assert urlsplit(dashboard()).path != url.path


def test_request_without_the_token_is_refused(url, ask):
    token = url.path.strip("/")
    for base in ["/", "//", f"/{token[:-1]}/", f"/{token}A/", f"/{token.lower()}/", f"/x/../{token}/"]:
        for route in ROUTES:
            answer = ask(base + route)
            assert answer.status == 403, base + route
            assert token not in f"{answer.headers}{answer.read()}"


def test_request_with_the_token_and_another_host_is_refused(url, ask):
    for host in ["other.test", f"other.test:{url.port}", f"localhost:{url.port}", "127.0.0.1", ""]:
        assert [ask(url.path + route, host=host).status for route in ROUTES] == [403] * len(ROUTES), host


def test_page_may_load_only_its_own_files_and_passes_its_address_to_no_other_site(url, ask):
    answer = ask(url.path)
    assert answer.status == 200
    assert answer.headers["Content-Security-Policy"].startswith("default-src 'none'; script-src 'self';")
    assert "unsafe" not in answer.headers["Content-Security-Policy"]
    assert answer.headers["Referrer-Policy"] == "no-referrer"


def test_dashboard_serves_only_the_page_and_takes_no_faults(url, ask):
    assert ask(url.path + "fault?action=kill&member=trainer-3", "POST").status == 405
    assert {ask(url.path + name).status for name in ["../page.go", "model/", "api/v1/pods", "report"]} == {404}
    assert ask(url.path.rstrip("/")).headers["Location"] == url.geturl()


def test_stream_beyond_the_limit_is_refused(url, ask):
    assert [ask(url.path + "events").status for _ in range(33)] == [200] * 32 + [503]


def test_port_that_is_taken_or_out_of_range_gets_one_line(url, run_plugin):
    for port, code, words in [(url.port, 1, "address already in use"), (70000, 2, "between 0 and 65535")]:
        done = run_plugin("dashboard", f"--port={port}")
        (line,) = done.stderr.splitlines()
        assert (done.returncode, done.stdout) == (code, "")
        assert words in line
