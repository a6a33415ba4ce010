import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { describe, failureOf, failureOfSuspect, hangOutlook } from "../static/model/failure.js";
import { freeze, intact, time } from "./samples.js";

const SENTENCE_OF_HOW = {
  Killed: "b was killed.",
  Frozen: "b froze.",
  CutOff: "b was cut off from the network.",
  Silent: "b was cut off from the network, or its host went down.",
  Hung: "b hung.",
  Unclear: "The fuse burnt.",
  Melted: "b failed (Melted).",
  toString: "b failed (toString).",
};
for (const [how, sentence] of Object.entries(SENTENCE_OF_HOW)) {
  test(`an incident of the kind ${how} reads: ${sentence}`, () => {
    equal(failureOf(freeze(0, { how })).sentence, sentence);
  });
}

const SENTENCE_OF_CAUSE = {
  "Unreachable a, b (4 of 5 votes)": "a and b stopped answering.",
  "Isolated a": "a was cut off from the network.",
  "Signal a (MemberHangs: No progress for 12 s.)": "a hung.",
  "Signal (AllRanksWait: All ranks wait.)": "The job hung.",
  "Signal (JobHangs: No sign of life.)": "The job hung.",
  "Signal a (new data)": "The fuse burnt.",
  "": "The fuse burnt.",
};
for (const [cause, sentence] of Object.entries(SENTENCE_OF_CAUSE)) {
  test(`a stored incident with only the cause "${cause}" reads: ${sentence}`, () => {
    equal(failureOf({ id: "1-1", at: time(0), cause }).sentence, sentence);
  });
}

test("a member whose connections closed is named before any verdict", () => {
  const cause = "ConnectionsClosed b (other commands failed because its connections closed)";
  equal(failureOf(freeze(0, { how: "Unclear", cause })).sentence, "b dropped its connections.");
});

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

test("several members get the plural", () => {
  equal(describe("Silent", ["a", "b"]).sentence, "a and b were cut off from the network, or their hosts went down.");
});

test("a suspect takes its kind of failure only from the incident of its own epoch", () => {
  const status = intact({ incidents: [freeze(0)] });
  equal(
    [1, 2].map((epoch) => failureOfSuspect(status, { podName: "b", verdict: "Unreachable", epoch }).how),
    ["Frozen", "Unreachable"],
  );
});
