"""When the probe's thread takes its samples."""

import random
import socket
import statistics

from fusebox_probe.reporter import Reporter


def test_periods_vary_around_their_mean_and_leave_the_programs_random_numbers_alone(tmp_path, monkeypatch):
    periods, state = [], random.getstate()
    monkeypatch.chdir(tmp_path)

    class Hasty(Reporter):
        def _answer_questions(self, seconds):
            periods.append(seconds)
            return len(periods) < 1000

    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as server:
        server.bind("reports")
        server.listen()
        reporter = Hasty("reports", lambda: lambda _: {}, str, {})
        reporter.start()
        with server.accept()[0] as connection:
            while connection.recv(4096):
                pass
    assert len(periods) == 1000
    assert 0.28 <= min(periods) < 0.33 < statistics.median(periods) < 0.43 < max(periods) <= 0.9
    assert random.getstate() == state
