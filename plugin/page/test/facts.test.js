import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { noFacts, withMessage } from "../static/model/facts.js";
import { noticesOf } from "../static/model/notices.js";
import { intact, time } from "./samples.js";

const groups = { a: { status: intact() }, b: {}, c: { status: intact({ runTime: undefined }) } };
const first = withMessage(noFacts(), { now: time(1), source: { kind: "cluster" }, groups, views: { a: [] } });
const now = time(2);

test("a message changes only the groups that it names, unless it resets", () => {
  equal([...withMessage(first, { now, groups: { b: null, d: {} } }).groups.keys()], [..."acd"]);
  equal([...withMessage(first, { now, reset: true, groups: { d: {} } }).groups.keys()], ["d"]);
});

test("during an outage time stands still, and views are dropped", () => {
  const stale = withMessage(first, { now, notices: [{ code: "ClusterUnreachable" }] });
  equal([withMessage(stale, { now }).now, stale.views.size, stale.groups.size], [1000, 0, 3]);
  equal(withMessage(stale, { now, notices: null }).now, 2000);
});

test("a missing group and a missing status each have their notice", () => {
  equal(
    ["", ..."abcd"].map((key) => noticesOf(first, key)[0]?.code),
    [undefined, undefined, "NoStatus", undefined, "GroupMissing"],
  );
});

test("a group that cannot be read is not said to be missing", () => {
  const forbidden = withMessage(first, { now, notices: [{ code: "GroupsForbidden" }] });
  equal(
    noticesOf(forbidden, "d").map(({ code }) => code),
    ["GroupsForbidden"],
  );
});
