// The state of each member, from the status, the pods and the agents' views.

import { failureOf, failureOfSuspect } from "./failure.js";
import { typical } from "./observations.js";
import { hungMembers } from "./summary.js";
import { compareNames, duration, nameList, number } from "./text.js";
import { openIncident } from "./timeline.js";

/**
 * @import { Observation, Seen } from "./observations.js"
 * @import { Finding } from "./summary.js"
 * @typedef {"failed" | "hangs" | "suspected" | "back" | "starting" | "leaving" | "waits" | "notified" | "finished" | "unknown" | "healthy"} State
 * @typedef {{state: State, label: string, how?: string, note?: string}} Judgement
 * @typedef {Judgement & Seen & {name: string, node: string, live?: Observation, suspect?: Suspect}} Member
 */

/**
 * The states that stand out, worst first.
 * @type {State[]}
 */
const NOTABLE = ["failed", "hangs", "suspected", "back", "starting", "leaving"];

/**
 * A failed member keeps its tile after its pod is gone, for as long as the summary names it.
 * @param {Status} status
 * @param {Pod[] | undefined} pods Undefined if they cannot be read.
 * @param {Map<string, Seen>} seen
 * @param {Incident} [incident] The incident in the summary.
 * @returns {Member[]}
 */
export function membersOf(status, pods, seen, incident) {
  const failure = incident && failureOf(incident);
  const named = failure && !failure.planned && failure.how !== "LinkBroken" ? failure.names : [];
  const lasts = incident === openIncident(status);
  const hung = hungMembers(status);
  const suspects = new Map(status.suspects?.map((suspect) => [suspect.podName, suspect]));
  const podOf = new Map(pods?.map((pod) => [pod.name, pod]));
  const names = new Set([...(pods ? podOf : seen).keys(), ...named, ...hung, ...suspects.keys()]);
  // The status only counts the healthy members. The count names them if it covers all that are left.
  const others = [...names].filter((name) => !named.includes(name) && !suspects.has(name) && !byPod(podOf.get(name)));
  const othersHealthy = (status.members?.healthy ?? 0) >= others.length;

  /** @param {string} name @param {Observation | undefined} live @param {GroupView} [own] @returns {Judgement} */
  function judge(name, live, own) {
    const pod = podOf.get(name);
    const suspect = suspects.get(name);
    const failed = named.includes(name) ? failure : suspect && failureOfSuspect(status, suspect);
    const gone = pods && !pod;
    if (hung.includes(name)) return { state: "hangs", label: "Hangs", how: "Hung" };
    // When a member only hears too few peers, their failure explains it.
    if (suspect?.verdict === "Isolated" && lasts && named.length > 0 && !named.includes(name)) {
      return { state: "suspected", label: "Hears too few" };
    }
    if (failed && (suspect || lasts)) {
      return { state: "failed", label: failed.label, how: failed.how, note: gone ? "pod is gone" : undefined };
    }
    const notRunning = byPod(pod);
    if (notRunning) return notRunning;
    if (live?.state === "Suspected" || live?.state === "Failed") return { state: "suspected", label: "Suspected" };
    const healthy = othersHealthy || live?.state === "Healthy";
    if (healthy && hung.length > 0) return { state: "waits", label: "Waits" };
    if (failed) return { state: "back", label: failed.label, how: failed.how, note: backNote(pod, gone) };
    if (own?.burn) return { state: "notified", label: "Notified" };
    return healthy ? { state: "healthy", label: "Healthy" } : { state: "unknown", label: "Pod runs" };
  }

  return [...names].sort(compareNames).map((name) => {
    const { observations = [], own, node: seenOn } = seen.get(name) ?? {};
    const suspect = suspects.get(name);
    const recorded = incident?.members?.find((member) => member.name === name);
    const node = podOf.get(name)?.node || suspect?.nodeName || recorded?.node || seenOn || "";
    const live = typical(observations);
    return { name, node, observations, own, live, suspect, ...judge(name, live, own) };
  });
}

/** @param {Pod | undefined} pod @returns {Judgement | undefined} */
function byPod(pod) {
  if (pod?.phase === "Succeeded") return { state: "finished", label: "Finished" };
  if (pod?.terminating) return { state: "leaving", label: "Terminating" };
  if (pod?.phase === "Failed") return { state: "leaving", label: "Pod failed" };
  if (pod?.phase === "Pending") return { state: "starting", label: "Pending" };
  return undefined;
}

/** @param {Pod | undefined} pod @param {boolean | undefined} gone */
function backNote(pod, gone) {
  if (gone) return "now replaced";
  return pod ? "now back" : "earlier";
}

/** @param {Member[]} members */
export function byNode(members) {
  /** @type {Map<string, Member[]>} */
  const nodes = new Map(members.map((member) => [member.node, []]));
  for (const member of members) nodes.get(member.node)?.push(member);
  return [...nodes].sort(([a], [b]) => compareNames(a, b));
}

/**
 * The members that a heat map also shows by name, worst first.
 * @param {Member[]} members
 */
export function notable(members) {
  return NOTABLE.flatMap((state) => members.filter((member) => member.state === state));
}

/** @param {Member[]} members @returns {Finding[]} */
export function liveFindings(members) {
  const names = members.filter(({ state, suspect }) => state === "suspected" && !suspect).map((member) => member.name);
  const sentence = `${nameList(names)} ${names.length > 1 ? "are" : "is"} suspected.`;
  const detail = "Observers get no answer. The status has no verdict yet.";
  return names.length > 0 ? [{ tone: "warn", state: "Suspicion", sentence, detail, acute: true }] : [];
}

/**
 * The lowest step. The views have it live, and the status every 30 s.
 * @param {Status} status
 * @param {Member[]} members
 */
export function stepOf(status, members) {
  const steps = members.map(({ own }) => own?.step).filter((step) => typeof step === "number");
  return steps.length > 0 ? Math.min(...steps) : status.step;
}

/** @param {Member} member */
export function memberSentences({ label, note, suspect, own }) {
  return [
    note ? `${label}, ${note}.` : `${label}.`,
    suspect?.votes && `${suspect.votes} of ${suspect.observers ?? "its"} observers voted against it.`,
    own?.step !== undefined && `It is at step ${number(own.step)}.`,
    own?.idleMilliseconds && `Its last progress was ${duration(own.idleMilliseconds)} ago.`,
  ].filter(Boolean);
}
