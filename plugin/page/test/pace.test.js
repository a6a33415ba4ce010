import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { goodput, lostText } from "../static/model/life.js";
import { lossesByJob, rowsOf } from "../static/model/overview.js";
import { paceFigures, suspectWords } from "../static/model/pace.js";
import { intact, time } from "./samples.js";

const NOW = 110_000;

/** @param {Pace} [pace] */
const figures = (pace) => paceFigures({ pace }).map((figure) => figure.join(" | "));

test("a pace has only the figures that are known", () => {
  equal([figures(), figures({ unit: "Step" })], [[], []]);
  equal(figures({ unit: "Collective", usualMicroseconds: 35_040 }), ["Usual | 35 ms | per collective"]);
});

test("a slower job has both paces, and the time lost now and in all", () => {
  const slowdown = { since: time(60), microseconds: 1_249_500, lostSeconds: 10 };
  equal(figures({ unit: "Step", usualMicroseconds: 999_600, slowdown, lostSeconds: 90 }), [
    "Usual | 1 s | per step",
    "Now | 1.25 s | per step, 25 % longer",
    "Lost to this slowdown | 10 s | since 1970-01-01 00:01:00 UTC",
    "Lost to all slowdowns | 1 min 30 s | besides failures and hangs",
  ]);
});

test("slowdowns lower the goodput, and stay apart from the time lost to failures", () => {
  const status = intact({ timeLost: { seconds: 5 }, pace: { lostSeconds: 20 } });
  equal([goodput(status, NOW), lostText(status, NOW)], [0.75, "5 s"]);
});

test("a job that was only slow ranks by what that has cost", () => {
  const groups = new Map([
    ["failed", { status: intact({ timeLost: { interruptions: 1, measuredInterruptions: 1, seconds: 5 } }) }],
    ["slow", { status: intact({ pace: { lostSeconds: 20 } }) }],
  ]);
  equal(
    lossesByJob(rowsOf(groups, NOW), NOW).map((loss) => `${loss.name} ${loss.time}: ${loss.note}`),
    ["slow 20 s: 20 s in slowdowns", "failed 5 s: 1 interruption"],
  );
});

test("a suspect's evidence says whether the job became slower then, if that is known", () => {
  equal(
    [true, false, undefined].map((slowsJob) => suspectWords({ message: "It is x8.", slowsJob }).evidence),
    [
      "It is x8. The job became slower when this began.",
      "It is x8. The job did not become slower when this began.",
      "It is x8.",
    ],
  );
});
