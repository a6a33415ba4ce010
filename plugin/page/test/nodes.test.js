import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { noFacts, withMessage } from "../static/model/facts.js";
import { entryText, stateCounts, worstFirst } from "../static/model/nodes.js";
import { time } from "./samples.js";

/** @param {string} name @param {RecordedNode["state"]} state @param {number[]} times @returns {RecordedNode} */
function node(name, state, ...times) {
  return { name, state, record: times.map((at) => ({ at: time(at), what: "Crash" })), clear: "" };
}

const nodes = { a: node("a", "Open"), b: node("b", "Open", 9), c: node("c", "Avoided", 2), d: node("d", "Closed", 1) };
const facts = withMessage(noFacts(), { now: time(10), nodes });

test("nodes are ordered by state, and then by their newest entry", () => {
  equal(
    worstFirst(facts.nodes).map(({ name }) => name),
    [..."dcba"],
  );
});

test("an avoided node is not counted as closed, and a cleared one is not counted", () => {
  equal(stateCounts(worstFirst(facts.nodes)), "1 closed, 1 avoided, 2 open");
  equal(stateCounts(worstFirst(withMessage(facts, { now: time(11), nodes: { d: null } }).nodes)), "1 avoided, 2 open");
});

test("entries about a job's pace have plain words", () => {
  equal(
    ["Slow", "SoundLinks"].map((what) => entryText({ at: time(1), what })),
    ["The node slowed a job", "Its links were sound again"],
  );
});

test("an entry of an earlier boot says so, and an unknown one is shown as it is", () => {
  equal(entryText({ at: time(1), what: "Hang", earlierBoot: true }), "A rank hung before a reboot");
  equal(entryText({ at: time(1), what: "constructor" }), "constructor");
});
