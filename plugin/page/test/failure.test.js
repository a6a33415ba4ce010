import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { failureOf, failureOfSuspect, hangOutlook } from "../static/model/failure.js";
import { freeze, intact, time } from "./samples.js";

test("the sentence of an incident is the first of its story, or else its cause", () => {
  equal(failureOf(freeze(0, { message: "b froze on n.example. 2 were notified." })).sentence, "b froze on n.example.");
  equal(failureOf({ id: "1-1", at: time(0), cause: "Isolated a" }).sentence, "Isolated a");
});

for (const how of ["Unclear", "Melted", "toString"]) {
  test(`an incident of the kind ${how} has its cause as its evidence`, () => {
    const { label, evidence } = failureOf(freeze(0, { how, cause: "Signal b" }));
    equal([label, evidence], ["Failed", "The recorded cause is: Signal b"]);
  });
}

test("a hang is said to burn the fuse only if the group is set to, and is not paused", () => {
  const detection = { hang: { burnAfterSeconds: 10 } };
  const specs = [{}, { detection }, { detection, remediation: { pauseRequests: ["upgrade"] } }];
  equal(
    specs.map((spec) => hangOutlook(spec).includes("after 10 s")),
    [false, true, false],
  );
});

test("a hang without a name is said to burn only by the limits that need none", () => {
  const outlook = hangOutlook(
    { detection: { hang: { burnAfterSeconds: 10, burnWhenLifelessAfterSeconds: 20 } } },
    false,
  );
  equal([outlook.includes("10 s"), outlook.includes("20 s")], [false, true]);
});

test("a suspect takes its kind of failure from no incident before its verdict", () => {
  const status = intact({ incidents: [freeze(0)] });
  equal(
    [1, 2].map((epoch) => failureOfSuspect(status, { podName: "b", verdict: "Unreachable", epoch }).how),
    ["Frozen", "Unreachable"],
  );
});
