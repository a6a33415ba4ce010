import { deepStrictEqual as equal } from "node:assert";
import { test } from "node:test";
import { bundlesOf, bundleText } from "../static/model/lines.js";
import { membersOf } from "../static/model/members.js";
import { seenByName } from "../static/model/observations.js";
import { freeze, having, intact, lacking } from "./samples.js";

const incidents = [freeze(50)];

/** @param {string} observer @param {string} name @param {string} link @returns {AgentView} */
function view(observer, name, link, epoch = 2) {
  const subject = link === "Silent" ? { state: "Suspected", phi: 300 } : { state: "Healthy", phi: 2 };
  return { self: { name: observer }, groups: [{ group: "g", epoch, subjects: [{ name, link, ...subject }] }] };
}

/** @param {Status} changes @param {AgentView[]} views */
function board(changes, views = [], pods = "abc") {
  const status = intact(changes);
  const members = membersOf(
    status,
    [...pods].map((name) => ({ name })),
    seenByName("g", views),
    status.incidents?.[0],
  );
  return [members.map(({ state }) => state).join(" "), ...bundlesOf(status, members).map(bundleText)];
}

test("a failed member is back only when its incident is over", () => {
  equal(board({ incidents }), ["healthy back healthy"]);
  equal(board({ incidents, ...lacking }), ["healthy failed healthy"]);
});

test("a failed member whose pod was replaced keeps its tile", () => {
  equal(board({ incidents }, [], "acd"), ["healthy back healthy healthy"]);
  equal(board({ incidents, ...lacking }, [], "acd"), ["healthy failed healthy healthy"]);
});

test("a survivor shows that it was notified only if its own agent says so", () => {
  const views = [{ self: { name: "a" }, groups: [{ group: "g", burn: {} }] }];
  equal(board({ incidents, ...lacking }, views), ["notified failed healthy"]);
});

test("the survivor of a pair, which hears no peer, has not failed", () => {
  const suspects = [{ podName: "a", verdict: "Isolated" }];
  equal(board({ incidents, suspects, ...lacking }, [], "ab"), ["suspected failed"]);
});

test("when the count leaves open which members are healthy, only an observer makes one so", () => {
  equal(board({ members: { selected: 3, healthy: 2 } }, [view("a", "b", "Direct")]), ["unknown healthy unknown"]);
});

test("a member is suspected when most observers get no answer", () => {
  equal(board({}, [view("a", "b", "Silent"), view("c", "b", "Silent")]), [
    "healthy suspected healthy",
    "a and c cannot reach b",
  ]);
});

test("an observer that is cut off, or in an old epoch, makes no member suspected", () => {
  equal(board({}, [view("a", "b", "Silent"), view("c", "b", "Direct")]), ["healthy healthy healthy"]);
  equal(board({}, [view("a", "b", "Silent", 1), view("b", "c", "Direct")]), ["healthy healthy healthy"]);
});

test("all others wait for a member that hangs", () => {
  equal(board({ hang: { pods: ["c"] } }), ["waits waits hangs", "a and b wait for c"]);
});

test("broken links come from a view, or from the condition's message", () => {
  const message = "Some links are broken: a, b cannot reach c, c cannot reach a. Check the network between these pods.";
  equal(board({}, [view("a", "b", "Indirect")]).slice(1), ["a cannot reach b"]);
  equal(board(having("LinksHealthy", "False", "LinksDegraded", message)).slice(1), [
    "c cannot reach a",
    "a and b cannot reach c",
  ]);
});

test("malformed views are ignored", () => {
  const views = '[{}, {"groups": 1}, {"self": {"name": "a"}, "groups": [null, {"group": "g", "subjects": [7, null]}]}]';
  equal(board({}, JSON.parse(views)), ["healthy healthy healthy"]);
});
