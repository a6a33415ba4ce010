from __future__ import annotations

import unittest
from typing import Any

import fusebox
from fusebox import Cause, MemberName


class CauseTest(unittest.TestCase):
    def test_cause_of_a_burn_uses_the_verdict_as_its_reason(self) -> None:
        members = [{"id": "b", "name": "pod-b", "node": "n2"}, {"id": "c"}]
        data = {"kind": "Verdict", "verdict": "Unreachable", "subjects": members, "origin": {"id": "a"}}

        cause = _cause({**data, "detail": "3 votes", "uncorroborated": True})

        named = (MemberName("b", "pod-b", "n2"), MemberName("c", "", ""))
        self.assertEqual(Cause("Unreachable", named, MemberName("a", "", ""), "3 votes", True), cause)
        self.assertEqual("Unreachable pod-b, c", str(cause))

    def test_cause_without_a_verdict_uses_its_kind_as_the_reason_even_if_unknown(self) -> None:
        self.assertEqual(Cause("Later", (), MemberName("", "", ""), "", False), _cause({"kind": "Later"}))

    def test_events_other_than_a_burn_have_no_cause(self) -> None:
        self.assertIsNone(fusebox.Event("fuse-intact", {"group": "g"}).cause)

    def test_malformed_cause_raises_an_agent_error(self) -> None:
        for wrong in ("text", {"subjects": 7}, {"subjects": ["b"]}):
            with self.subTest(wrong), self.assertRaisesRegex(fusebox.NotUnderstoodError, "^malformed cause: "):
                _cause(wrong)


def _cause(data: Any) -> Cause | None:
    return fusebox.Event("fuse-burnt", {"cause": data}).cause
