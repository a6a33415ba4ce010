// How a group is now, as a list of findings. The operator's first problem is the headline; this file adds no verdict.

import { condition } from "./facts.js";
import { failureOf } from "./failure.js";
import { isService, nounOf } from "./kinds.js";
import { lookUp, number } from "./text.js";
import { openIncident } from "./timeline.js";

/**
 * @typedef {"bad" | "warn" | "past" | "good" | "idle"} Tone
 * @typedef {object} Finding
 * @property {Tone} tone
 * @property {string} state One or two words.
 * @property {string} sentence
 * @property {boolean} [acute] True for trouble now, as opposed to a gap in the set-up.
 * @property {string} [detail]
 * @property {string} [remedy]
 * @property {string} [reason] That of the operator's problem.
 * @property {string} [outcome] What the group waits for after a failure.
 * @property {string} [how]
 * @property {number} [at] The time of the incident.
 */

/**
 * By a problem's reason or condition.
 * @type {Record<string, string>}
 */
const STATES = {
  Stalled: "Stalled",
  ManyFailures: "Storm",
  MemberHangs: "Hanging",
  NoMemberNamed: "No progress",
  JobSlower: "Slower",
  MemberStraggles: "Straggler",
  LinksDegraded: "Broken links",
  AgentMissing: "No agent",
  Burnt: "Interrupted",
  Forming: "Forming",
  TooFewMembers: "Waiting",
  MembersMissing: "Incomplete",
  Incomplete: "Incomplete",
};

/**
 * The warnings that need no attention, because the group is not meant to be whole now.
 * @type {Record<string, string>}
 */
const RESTING_STATES = { MembersStarting: "Starting", SchedulingGated: "Queued", NoPodsSelected: "No pods" };

/**
 * @param {Status} status
 * @param {Finding[]} [live] What only the agents' views show.
 * @returns {[Finding, ...Finding[]]}
 */
export function findingsOf(status, live = []) {
  const [first = calm(status), ...others] = [
    ...(status.problems ?? []).map((each) => findingOf(each, status)),
    ...live,
  ];
  return [first, ...others];
}

/** @param {Incident} incident @returns {Finding} */
export function pastFinding(incident) {
  const { how, sentence } = failureOf(incident);
  return { tone: "past", state: "Past incident", how, sentence, at: Date.parse(incident.at) };
}

/**
 * Whether a hang is reported now, with or without a name.
 * @param {Status} status
 */
export function isHanging(status) {
  return status.fuse === "Intact" && Boolean(status.hang);
}

/**
 * The members that the others wait for now.
 * @param {Status} status
 */
export function hungMembers(status) {
  return status.fuse === "Intact" ? (status.hang?.pods ?? []) : [];
}

/** @param {Problem} problem @param {Status} status @returns {Finding} */
function findingOf(problem, status) {
  const { reason, severity, message = "", headline = message, remedy } = problem;
  const detail = message.startsWith(headline) ? message.slice(headline.length).trim() : message;
  const resting = lookUp(RESTING_STATES, reason);
  if (resting) return { tone: "idle", state: resting, sentence: headline, detail, reason };
  const isError = severity === "Error";
  const state = lookUp(STATES, problem.condition) ?? lookUp(STATES, reason) ?? (isError ? "Error" : "Warning");
  /** @type {Finding} */
  const finding = {
    tone: isError ? "bad" : "warn",
    state,
    sentence: headline,
    acute: Boolean(problem.condition),
    reason,
  };
  const incident = problem.condition === "Ready" ? openIncident(status) : undefined;
  if (!incident) return { ...finding, detail, remedy, how: reason === "MemberHangs" ? "Hung" : undefined };
  // The incident's card has the cause, so the summary says only what the group waits for.
  const { how, evidence } = failureOf(incident);
  const outcome = status.conditions?.find(({ type }) => type === "Ready")?.message ?? detail;
  return { ...finding, how, detail: evidence, outcome, at: Date.parse(incident.at) };
}

/** @param {Status} status @returns {Finding} */
function calm(status) {
  // A group that has ended has no problems, and neither has the status of an early release.
  const { reason, message } = condition(status, "Ready", "False") ?? {};
  if (reason === "Ended") return { tone: "idle", state: "Ended", sentence: "The group has ended.", detail: message };
  if (reason) return { tone: "warn", state: "Not ready", sentence: "The group is not ready.", detail: message };
  if (!status.members) return { tone: "warn", state: "Unknown", sentence: "The group has no status yet." };
  const { selected = 0 } = status.members;
  if (selected === 0) return { tone: "idle", state: "No pods", sentence: "The group has no pods." };
  const subject = ["The only member is", "Both members are"][selected - 1] ?? `All ${number(selected)} members are`;
  return { tone: "good", state: "Healthy", sentence: `${subject} healthy.`, detail: progressOf(status) };
}

/** @param {Status} status */
function progressOf(status) {
  if (isService(status)) return "";
  if (status.timeLost?.ongoing) return `The ${nounOf(status)} has shown no progress since its restart.`;
  return condition(status, "ApplicationProgressing", "True") ? `The ${nounOf(status)} makes progress.` : "";
}
