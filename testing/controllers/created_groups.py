"""All groups that a namespace has ever had."""

from bench import Bench
from sample_job import SampleJob
from samples import Json


class CreatedGroups:
    def __init__(self, bench: Bench, job: SampleJob) -> None:
        self._job = job
        self._watch = bench.watch(job, "fusebox.dev/v1alpha1", "failuregroups")

    def sizes(self) -> list[tuple[str, int]]:
        """The workload and size of each group, sorted. A group whose size has changed is listed with each size."""
        versions = [(change.object["metadata"], change.object["spec"]) for change in self._watch.changes()]
        seen = {(meta["uid"], meta["labels"]["fusebox.dev/workload"], spec["minMembers"]) for meta, spec in versions}
        return sorted((workload, size) for _, workload, size in seen)

    def assert_no_failure(self) -> None:
        """Call it when the groups have gone: the sums then include everything."""
        last: Json = {each.object["metadata"]["uid"]: each.object.get("status", {}) for each in self._watch.changes()}
        events = self._job.items("v1", "events")
        signs = {
            "incidents": [incident["cause"] for status in last.values() for incident in status.get("incidents", [])],
            "events": [each["message"] for each in events if each["reason"] in ("MemberUnreachable", "MemberFailed")],
            "counted incidents": self._job.total("incidents"),
            "counted seconds": self._job.total("lost_member_seconds"),
        }
        assert not any(signs.values()), signs
