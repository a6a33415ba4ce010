#!/usr/bin/env python3
"""Tests deploy/kubectl-fusebox with a stand-in for kubectl. Last line: "N passed, N failed"."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

HERE = Path(__file__).resolve().parent


class PluginTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.cluster = Path(folder.name, "cluster.json")
        self.have("a/first", "a/second", "b/third")

    def have(self, *names: str, **more: str) -> None:
        self.cluster.write_text(json.dumps({name: {"pauses": [], **more} for name in names}), encoding="utf-8")

    def lock(self, name: str) -> None:
        groups = json.loads(self.cluster.read_text(encoding="utf-8"))
        groups[name]["locked"] = True
        self.cluster.write_text(json.dumps(groups), encoding="utf-8")

    def call(self, *words: str) -> subprocess.CompletedProcess[str]:
        environment = {**os.environ, "CLUSTER": str(self.cluster), "PATH": f"{HERE}:{os.environ['PATH']}"}
        return subprocess.run(
            [HERE.parent / "kubectl-fusebox", *words], env=environment, capture_output=True, text=True, check=False
        )

    def works(self, *words: str) -> str:
        done = self.call(*words)
        self.assertEqual(0, done.returncode, done.stderr)
        return done.stdout

    def rows(self, *words: str) -> list[str]:
        return [" ".join(line.split()) for line in self.works(*words).splitlines()[1:]]

    def each(self, what: str) -> dict[str, Any]:
        groups = json.loads(self.cluster.read_text(encoding="utf-8"))
        return {name: group.get(what) for name, group in groups.items()}

    def test_a_group_that_cannot_be_paused_does_not_keep_the_others_from_it(self) -> None:
        self.lock("a/first")
        done = self.call("pause", "--all", "--reason", "Kim looks")
        self.assertEqual({"a/first": [], "a/second": ["Kim looks"], "b/third": ["Kim looks"]}, self.each("pauses"))
        self.assertEqual(1, done.returncode)
        first, last = done.stderr.splitlines()
        self.assertIn("a/first: Error from server (Forbidden)", first)
        self.assertRegex(last, "pause failed for a/first,")

    def test_a_group_that_cannot_be_resumed_does_not_keep_the_others_from_it(self) -> None:
        self.works("pause", "--all", "--reason", "Kim looks")
        self.lock("a/second")
        done = self.call("resume", "--all")
        self.assertEqual({"a/first": [], "a/second": ["Kim looks"], "b/third": []}, self.each("pauses"))
        self.assertEqual(1, done.returncode)
        self.assertRegex(done.stderr.splitlines()[-1], "resume failed for a/second,")

    def test_a_second_pause_with_the_same_reason_is_a_success(self) -> None:
        self.works("pause", "second", "-n", "a", "--reason", 'Kim "looks"')
        self.works("pause", "second", "-n", "a", "--reason", 'Kim "looks"')
        self.works("pause", "--all", "--reason", 'Kim "looks"')
        self.works("pause", "--all", "-n", "a", "--reason", "an upgrade")
        both = ['Kim "looks"', "an upgrade"]
        self.assertEqual({"a/first": both, "a/second": both, "b/third": both[:1]}, self.each("pauses"))

    def test_only_the_same_reason_is_there_already(self) -> None:
        self.works("pause", "first", "-n", "a", "--reason", "Kim looks")
        self.lock("a/first")
        self.assertEqual(1, self.call("pause", "first", "-n", "a", "--reason", "Kim").returncode)

    def test_a_reason_of_several_lines_pauses_as_well(self) -> None:
        self.works("pause", "--all", "--reason", "Kim\nlooks\t\33[1minto it")
        self.assertEqual({("Kim looks [1minto it",)}, {tuple(pauses) for pauses in self.each("pauses").values()})

    def test_flux_does_not_take_it_for_an_edit_with_kubectl(self) -> None:
        for words in (
            ["pause", "--all"],
            ["resume", "--all"],
            ["pause", "first", "-n", "a"],
            ["resume", "first", "-n", "a"],
        ):
            self.setUp()
            self.works(*words)
            self.assertEqual("fusebox-pause", self.each("manager")["a/first"])

    def test_a_cluster_that_does_not_answer_is_a_failure(self) -> None:
        self.have()
        done = self.call("pause", "--all")
        self.assertEqual((1, "The connection to the server was refused\n"), (done.returncode, done.stderr))

    def test_where_no_group_is_there_nothing_is_paused_and_it_says_so(self) -> None:
        self.assertIn("no FailureGroup in namespace c", self.works("pause", "--all", "-n", "c"))

    def test_cost_lists_every_group_and_their_sum(self) -> None:
        groups = json.loads(self.cluster.read_text(encoding="utf-8"))
        lost = {"interruptions": 3, "lastSeconds": 7, "seconds": 3725, "memberSeconds": 3725000}
        groups["a/first"] |= {f"status.timeLost.{field}": value for field, value in lost.items()}
        groups["b/third"] = {**groups["a/first"], "status.timeLost.ongoing.since": "2026-01-01T00:00:00Z"}
        self.cluster.write_text(json.dumps(groups), encoding="utf-8")
        first = "a/first 3 0:00:07 1:02:05 1034:43:20"
        second = "a/second 0 0:00:00 0:00:00 0:00:00"
        third = "b/third 3 0:00:07 1:02:05 1034:43:20 2026-01-01T00:00:00Z"
        self.assertEqual([first, second, third, "all groups 6 2:04:10 2069:26:40"], self.rows("cost"))
        self.assertEqual([third], self.rows("cost", "-n", "b"))
        self.assertEqual([first], self.rows("cost", "first", "-n", "a"))

    def test_cost_says_if_there_is_no_such_group(self) -> None:
        self.assertEqual("There is no FailureGroup in namespace c.\n", self.works("cost", "-n", "c"))
        done = self.call("cost", "fourth", "-n", "a")
        self.assertEqual((1, ""), (done.returncode, done.stdout))

    def test_check_accepts_every_supported_kubernetes(self) -> None:
        for minor, code, noted in (("32", 1, True), ("33", 0, True), ("35", 0, True), ("36", 0, False)):
            with mock.patch.dict(os.environ, MINOR=minor):
                done = self.call("check")
            self.assertEqual((code, noted), (done.returncode, "note " in done.stdout), minor)

    def test_texts_of_a_status_do_not_reach_the_terminal_as_commands(self) -> None:
        self.have("a/first", incident="epoch 3: \33]0;title\7\33[2Jmüde, 木\r\x7f\x9b1m\tend")
        said = self.works("why", "first", "-n", "a")
        self.assertEqual("epoch 3: ]0;title[2Jmüde, 木1m\tend", said.splitlines()[0])


if __name__ == "__main__":
    result = unittest.TextTestRunner(sys.stderr).run(unittest.defaultTestLoader.loadTestsFromTestCase(PluginTest))
    bad = len(result.failures) + len(result.errors)
    print(f"{result.testsRun - bad} passed, {bad} failed")
    sys.exit(bad > 0)
