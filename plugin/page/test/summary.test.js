// Other tests check these views against statuses that the real operator has written.

import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { findingsOf } from "../static/model/summary.js";
import { openIncident, recentIncident } from "../static/model/timeline.js";
import { freeze, having, intact, lacking, time, troubled } from "./samples.js";

const NOW = 1_000_000;
const [recent, old] = [[freeze(990)], [freeze(100)]];
const headline = "Container trainer has ended.";

/** @type {[situation: string, changes: Status, headline: string][]} */
const CASES = [
  ["is calm", {}, "good Healthy: All 3 members are healthy."],
  ["has just recovered", { incidents: recent }, "good Healthy: All 3 members are healthy."],
  ["has just lost a member", { incidents: recent, ...lacking }, "bad Incomplete: b froze."],
  ["lost a member long ago", { incidents: old, ...lacking }, "bad Incomplete: b froze."],
  [
    "is kept after its job",
    { members: undefined, ...having("Ready", "False", "Ended") },
    "idle Ended: The group has ended.",
  ],
  [
    "is not ready, and has no list of problems",
    having("Ready", "False", "Burnt"),
    "warn Not ready: The group is not ready.",
  ],
  ["is stalled", troubled("Error", "ReformManual", { condition: "Stalled", headline }), `bad Stalled: ${headline}`],
  ["has an error that the page does not know", troubled("Error", "Later", { headline }), `bad Error: ${headline}`],
  [
    "has a warning after an incident",
    { incidents: recent, ...troubled("Warning", "Later", { headline }) },
    `warn Warning: ${headline}`,
  ],
  ["has a problem without a headline", troubled("Warning", "Later"), `warn Warning: ${headline} It holds the GPUs.`],
  ["is queued", troubled("Warning", "SchedulingGated", { condition: "Ready", headline }), `idle Queued: ${headline}`],
  [
    "has a condition that the operator lists as no problem",
    having("LinksHealthy", "False", "LinksDegraded"),
    "good Healthy: All 3 members are healthy.",
  ],
];
for (const [situation, changes, expected] of CASES) {
  test(`a group that ${situation} reads: ${expected}`, () => {
    const [{ tone, state, sentence }] = findingsOf(intact(changes));
    equal(`${tone} ${state}: ${sentence}`, expected);
  });
}

test("a problem keeps its whole message and its remedy", () => {
  const [{ detail, remedy }] = findingsOf(intact(troubled("Error", "Later", { headline, remedy: "Wrap it." })));
  equal([detail, remedy], ["It holds the GPUs.", "Wrap it."]);
});

test("a whole job that has not worked since its restart says so", () => {
  const [{ detail }] = findingsOf(intact({ timeLost: { ongoing: { since: time(990) } } }));
  equal(detail, "The job has shown no progress since its restart.");
});

test("an incident is open while a member lacks, and recent for five minutes after its end", () => {
  const statuses = [{ incidents: old, ...lacking }, { incidents: recent }, { incidents: old }].map(intact);
  equal(statuses.map(openIncident), [old[0], undefined, undefined]);
  equal(
    statuses.map((status) => recentIncident(status, NOW)),
    [undefined, recent[0], undefined],
  );
});

test("an incident after which the group was whole is not opened again by later trouble", () => {
  const incidents = [freeze(990, { timeline: [{ event: "Whole" }] })];
  equal(openIncident(intact({ incidents, ...lacking })), undefined);
});
