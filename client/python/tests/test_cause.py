from __future__ import annotations

import unittest
from typing import Any

import fusebox
from fusebox import Cause, MemberName


class CauseTest(unittest.TestCase):
    def test_the_verdict_is_the_reason(self) -> None:
        members = [{"id": "b", "name": "pod-b", "node": "n2"}, {"id": "c"}]
        data = {"kind": "Verdict", "verdict": "Unreachable", "subjects": members, "origin": {"id": "a"}}

        cause = _cause({**data, "detail": "3 votes", "uncorroborated": True})

        named = (MemberName("b", "pod-b", "n2"), MemberName("c", "", ""))
        self.assertEqual(Cause("Unreachable", named, MemberName("a", "", ""), "3 votes", True), cause)
        self.assertEqual("Unreachable pod-b, c", str(cause))

    def test_without_a_verdict_the_kind_is_the_reason_even_an_unknown_one(self) -> None:
        self.assertEqual(Cause("Later", (), MemberName("", "", ""), "", False), _cause({"kind": "Later"}))

    def test_other_events_have_none(self) -> None:
        self.assertIsNone(fusebox.Event("fuse-intact", {"group": "g"}).cause)

    def test_a_malformed_one_is_an_agent_error(self) -> None:
        for wrong in ("text", {"subjects": 7}, {"subjects": ["b"]}):
            with self.subTest(wrong), self.assertRaisesRegex(fusebox.NotUnderstoodError, "^malformed cause: "):
                _cause(wrong)


def _cause(data: Any) -> Cause | None:
    return fusebox.Event("fuse-burnt", {"cause": data}).cause
