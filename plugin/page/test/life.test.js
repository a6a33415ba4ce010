import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { goodput, lifeOf, lostText } from "../static/model/life.js";
import { lossesByJob, lossesByNode, overallFinding, rowsOf } from "../static/model/overview.js";
import { notificationOf, repeatedSteps, waterfall } from "../static/model/timeline.js";
import { freeze, intact, time, troubled } from "./samples.js";

const NOW = 110_000;

/** @param {Status} changes */
const bar = (changes) =>
  lifeOf(intact(changes), NOW).map(({ kind, start, end }) => `${kind} ${start / 1000}-${end / 1000}`);

/** @param {Record<string, Status>} groups */
const rows = (groups) =>
  rowsOf(new Map(Object.entries(groups).map(([key, changes]) => [key, { status: intact(changes) }])), NOW);

test("an incident is a gap in the work, which grows while the fuse is burnt", () => {
  equal(bar({ incidents: [freeze(50)] }), ["work 10-50", "gap 50-55", "work 55-110"]);
  equal(bar({ incidents: [freeze(50)], fuse: "Burnt" }), ["work 10-50", "gap 50-110"]);
});

test("incidents that overlap count their common time once", () => {
  equal(bar({ incidents: [freeze(52), freeze(50)] }).slice(1, 3), ["gap 50-55", "gap 55-57"]);
});

test("time is not work outside the present run, or where incidents may have been dropped", () => {
  equal(bar({ incidents: [freeze(1)] }), ["gap 1-6", "unknown 6-10", "work 10-110"]);
  equal(bar({ incidents: [90, 80, 70, 60, 50].map((start) => freeze(start, { epoch: start })) })[0], "unknown 10-50");
  equal(bar({ runTime: undefined }), []);
});

test("a hang that lasts ends the bar", () => {
  equal(bar({ hang: { pods: ["a"], since: time(90) } }), ["work 10-90", "hang 90-110"]);
});

test("hangs are no work, and neither is the time before the oldest one that the status keeps", () => {
  const recent = [{ since: time(30), seconds: 10 }];
  const changes = { incidents: [freeze(50)], hang: { since: time(80) }, timeLost: { hangs: { count: 1, recent } } };
  equal(bar(changes), ["work 10-30", "hang 30-40", "work 40-50", "gap 50-55", "work 55-80", "hang 80-110"]);
  equal(bar({ timeLost: { hangs: { count: 11, recent } } }), ["unknown 10-30", "hang 30-40", "work 40-110"]);
});

test("goodput falls while the job hangs", () => {
  const status = intact({ hang: { since: time(70) }, timeLost: { hangs: { seconds: 10 } } });
  equal([goodput(status, NOW), goodput(status, NOW + 100_000)], [0.5, 0.25]);
});

test("time lost is a lower limit if an interruption was not measured", () => {
  equal(lostText({ timeLost: { interruptions: 2, measuredInterruptions: 1, seconds: 20 } }, NOW), "≥ 20 s");
});

test("goodput counts earlier runs and the ongoing interruption, but no loss from before the count began", () => {
  const timeLost = { seconds: 47, ongoing: { since: time(100) } };
  equal(goodput({ timeLost, runTime: { since: time(10), seconds: 100, earlierLostSeconds: 7 } }, NOW), 0.75);
  equal(goodput({ timeLost }, NOW), undefined);
});

test("a hang during an interruption counts once", () => {
  const status = { timeLost: { ongoing: { since: time(60) } }, hang: { since: time(80) } };
  equal(lostText(status, NOW), "50 s");
});

test("an interruption of zero whole seconds is not called none", () => {
  equal(
    [lostText({}, NOW), lostText({ timeLost: { interruptions: 1, measuredInterruptions: 1 } }, NOW)],
    ["none", "under 1 s"],
  );
});

test("detection ends with the first notification", () => {
  equal(
    waterfall(freeze(0)).map(({ phase, from, to }) => `${phase} ${from}-${to}`),
    ["detection 0-0", "detection 0-0.4", "restart 0.4-0.6", "restart 0.6-1"],
  );
});

test("the time between the last step and the failure is detection only in a hang", () => {
  const timeline = ["LastProgress", "Suspected", "Recorded"].map((event, index) => ({ event, milliseconds: index }));
  equal(
    ["Killed", "Hung"].map((how) => waterfall(freeze(0, { how, timeline }))[1]?.phase),
    ["unfinished", "detection"],
  );
});

test("the time until the notification counts from a point that the timeline shows", () => {
  /** @param {string} how @param {string[]} events */
  const origin = (how, ...events) => {
    const timeline = [...events, "FirstNotified"].map((event, index) => ({ event, milliseconds: index }));
    return notificationOf(freeze(0, { how, timeline, notifiedMembers: 2 }))?.origin;
  };
  equal(origin("Killed", "LastProgress", "LastHeard"), "the failed member's last sign of life");
  equal(origin("Hung", "LastProgress", "HangReported"), "the last progress");
  equal(origin("Unhealthy"), "the detection");
});

test("repeated steps include the one at which the job resumed", () => {
  equal(
    repeatedSteps(freeze(0, { lastStep: 9, resumedStep: 9 })),
    "The job had reached step 9 and resumed at step 9, so it repeated 1 step.",
  );
});

test("groups are sorted by their trouble now, whatever time they have lost", () => {
  const incidents = [freeze(50)];
  const sorted = rows({
    a: {},
    b: { timeLost: { seconds: 900 }, ...troubled("Error", "CommandNotWrapped") },
    c: { incidents },
    d: { incidents, ...troubled("Warning", "LinksDegraded", { condition: "LinksHealthy" }) },
    e: troubled("Error", "MemberHangs", { condition: "ApplicationProgressing" }),
  });
  equal(
    sorted.map(({ key }) => key),
    [..."ebdca"],
  );
  equal(overallFinding(sorted).sentence, "3 of 5 groups need attention.");
  equal(
    lossesByJob(sorted, NOW).map(({ name }) => name),
    ["b"],
  );
});

test("nodes that fail together share the time, and a leave is charged to none", () => {
  const members = ["n1", "n2", "n2"].map((node) => ({ name: "x", node }));
  const groups = rows({ a: { incidents: [freeze(70, { how: "Left" }), freeze(60, { members }), freeze(50)] } });
  equal(
    lossesByNode(groups, NOW).map((loss) => `${loss.name} ${loss.time}`),
    ["n2 7.5 s", "n1 2.5 s"],
  );
});
