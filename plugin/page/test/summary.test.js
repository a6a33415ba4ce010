import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { findingsOf, reportFindings } from "../static/model/summary.js";
import { freeze, having, intact, time, troubled } from "./samples.js";

const NOW = 1_000_000;
const [recent, old] = [[freeze(990)], [freeze(100)]];
const [short, none] = [{ selected: 3, healthy: 2 }, { selected: 0 }];
const hang = { pods: ["a"] };
const stalled = {
  ...having("Stalled", "True", "ReformManual"),
  ...troubled("Error", "ReformManual", { condition: "Stalled" }),
};

/** @type {[situation: string, changes: Status, headline: string][]} */
const CASES = [
  ["is calm", {}, "Healthy: All 3 members are healthy."],
  ["has just recovered", { incidents: recent }, "Recovered: b froze."],
  ["recovered long ago", { incidents: old }, "Healthy: All 3 members are healthy."],
  ["has been burnt for long", { incidents: old, fuse: "Burnt" }, "Interrupted: b froze."],
  ["goes on without the member", { incidents: recent, members: short }, "Incomplete: b froze."],
  ["awaits its first step", { incidents: recent, timeLost: { ongoing: { since: time(990) } } }, "Restarting: b froze."],
  ["lost its pods after a failure", { incidents: recent, members: none }, "No pods: b froze."],
  ["has completed", { incidents: [freeze(990, { how: "Left" })], members: none }, "No pods: The group has no pods."],
  [
    "is kept after its job",
    { incidents: old, members: undefined, ...having("Ready", "False", "Ended") },
    "Ended: b froze.",
  ],
  ["hangs after an incident", { incidents: recent, hang }, "Hanging: a hangs, and the others wait for it."],
  ["is deadlocked", { incidents: recent, hang: { pods: [] } }, "Hanging: The job hangs, and no member stands out."],
  [
    "pauses after an incident",
    { incidents: recent, ...troubled("Warning", "NoMemberNamed") },
    "No progress: The job pauses for unusually long, and no member is named.",
  ],
  ["has only a suspect", { suspects: [{ podName: "c", verdict: "Unreachable" }] }, "Member down: c stopped answering."],
  ["lacks a member", { members: short }, "Incomplete: 2 of 3 members are healthy."],
  ["forms", { fuse: "Forming" }, "Forming: The group is forming."],
  ["is stalled", stalled, "Stalled: The group needs manual action."],
  ["has an error that the page does not know", troubled("Error", "Later"), "Error: Container trainer has ended."],
  [
    "has lost the container with its devices",
    {
      ...having("Ready", "False", "DeviceContainerFailed"),
      ...troubled("Error", "DeviceContainerFailed", { condition: "Ready" }),
    },
    "Error: Container trainer has ended.",
  ],
  ["has a warning", troubled("Warning", "Later"), "Warning: Container trainer has ended."],
  ["has a warning after an incident", { incidents: recent, ...troubled("Warning", "Later") }, "Recovered: b froze."],
  [
    "has an error after an incident",
    { incidents: recent, ...troubled("Error", "Later") },
    "Error: Container trainer has ended.",
  ],
  [
    "has a condition that the operator lists as no problem",
    having("LinksHealthy", "False", "LinksDegraded"),
    "Healthy: All 3 members are healthy.",
  ],
  ["is queued", having("Ready", "False", "SchedulingGated"), "Queued: All pods wait at a scheduling gate."],
  [
    "has only stuck pods",
    { ...having("Ready", "False", "TooFewMembers"), members: none },
    "Waiting: The group waits for members.",
  ],
];
for (const [situation, changes, headline] of CASES) {
  test(`a group that ${situation} reads: ${headline}`, () => {
    const [{ state, sentence }] = findingsOf(intact(changes), NOW);
    equal(`${state}: ${sentence}`, headline);
  });
}

test("an earlier recovery is not listed below a hang", () => {
  equal(findingsOf(intact({ incidents: recent, hang }), NOW).length, 1);
});

test("a stall is listed below the failure that led to it", () => {
  const status = intact({ fuse: "Burnt", incidents: recent, ...stalled });
  equal(
    findingsOf(status, NOW).map(({ state }) => state),
    ["Interrupted", "Stalled"],
  );
});

test("a report begins with its incident however old, unless the job hangs", () => {
  equal(reportFindings(intact({ incidents: old }), NOW, old[0])[0].sentence, "b froze.");
  equal(reportFindings(intact({ incidents: old, hang }), NOW, old[0])[0].state, "Hanging");
});

test("a problem keeps its whole message and its remedy", () => {
  const [{ tone, detail, remedy }] = findingsOf(intact(troubled("Error", "Later", { remedy: "Wrap it." })), NOW);
  equal([tone, detail, remedy], ["bad", "It holds the GPUs.", "Wrap it."]);
});

test("a hang is not listed again as a problem, but gets its remedy", () => {
  const problem = troubled("Error", "MemberHangs", { condition: "ApplicationProgressing", remedy: "Set a limit." });
  equal(
    findingsOf(intact({ hang, ...problem }), NOW).map(({ state, remedy }) => [state, remedy]),
    [["Hanging", "Set a limit."]],
  );
});

test("missing members are told once, with the operator's severity", () => {
  const status = intact({ members: short, ...troubled("Error", "MembersMissing", { condition: "Ready" }) });
  equal(
    findingsOf(status, NOW).map(({ tone, state }) => [tone, state]),
    [["bad", "Incomplete"]],
  );
});
