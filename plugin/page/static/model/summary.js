// How a group is, as a list of findings. The first one is the headline.

import { condition } from "./facts.js";
import { describe, failureOf, failureOfSuspect } from "./failure.js";
import { isAboutMembers, isAboutProgress, problemsOf, toneOf } from "./problems.js";
import { count, duration, nameList, number } from "./text.js";
import { currentIncident, offsetOf } from "./timeline.js";

/**
 * @typedef {"bad" | "warn" | "past" | "good" | "idle"} Tone
 * @typedef {object} Finding
 * @property {Tone} tone
 * @property {string} state One or two words.
 * @property {string} sentence
 * @property {string} [detail]
 * @property {string} [remedy]
 * @property {string} [reason] That of the operator's problem.
 * @property {string} [outcome] What became of the group after an incident.
 * @property {string} [how]
 * @property {number} [at] The time of that incident.
 */

/**
 * Worst first.
 * @type {Tone[]}
 */
export const TONES = ["bad", "warn", "past", "good", "idle"];

/**
 * @param {Status} status
 * @param {number} now
 * @param {Finding[]} [live] What only the agents' views show.
 * @returns {[Finding, ...Finding[]]}
 */
export function findingsOf(status, now, live = []) {
  if (hasEnded(status)) return [ended(status)];
  const incident = currentIncident(status, now);
  const urgent = [hang(status), incident && aftermath(status, incident), suspects(status, incident)];
  // A failed member or a stall is reason enough for a group that is not ready.
  const explained =
    urgent.some((finding) => finding && finding.tone !== "past") || condition(status, "Stalled", "True");
  const problems = problemsOf(status, isHanging(status));
  const [first = calm(status), ...others] = [...urgent, !explained && notReady(status), ...problems, ...live]
    .filter((finding) => !!finding)
    .sort((a, b) => rank(a) - rank(b));
  // Below a new failure, "Recovered" would seem to be about that failure.
  return [first, ...others.filter((finding) => finding.tone !== "past")];
}

/**
 * A recent failure goes before warnings, which are often its echo. A job that stands still is no echo.
 * @param {Finding} finding
 */
function rank(finding) {
  if (finding.tone === "bad") return 0;
  if (finding.reason === "NoMemberNamed") return 1;
  return finding.how ? 2 : 3;
}

/**
 * A report is about its incident, however old. Only a hang, which makes no incident, goes before the newest one.
 * @param {Status} status
 * @param {number} now
 * @param {Incident} [incident]
 * @returns {[Finding, ...Finding[]]}
 */
export function reportFindings(status, now, incident) {
  const current = incident === status.incidents?.[0] && (hang(status) ?? currentIncident(status, now));
  return incident && !current ? [pastIncident(incident)] : findingsOf(status, now);
}

/**
 * Whether the group is only kept for its incidents.
 * @param {Status} status
 */
function hasEnded(status) {
  return condition(status, "Ready", "False")?.reason === "Ended";
}

/** @param {Status} status @returns {Finding} */
function ended(status) {
  const [last] = status.incidents ?? [];
  const outcome = "Its job has gone, and the group is kept for its incidents.";
  const finding = last ? { ...pastIncident(last), outcome } : { sentence: outcome };
  return { ...finding, tone: "idle", state: "Ended" };
}

/** @param {Incident} incident @returns {Finding} */
function pastIncident(incident) {
  const { how, sentence, evidence } = failureOf(incident);
  const intact = offsetOf(incident, "Intact");
  const outcome = intact === undefined ? "" : `The group was intact again after ${duration(intact)}.`;
  return {
    tone: "past",
    state: "Past incident",
    how,
    sentence,
    detail: evidence,
    outcome,
    at: Date.parse(incident.at),
  };
}

/**
 * Whether a hang is reported now, with or without a name.
 * @param {Status} status
 */
export function isHanging(status) {
  return status.fuse === "Intact" && Boolean(status.hang);
}

/**
 * The members that the job waits for now.
 * @param {Status} status
 */
export function hungMembers(status) {
  return status.fuse === "Intact" ? (status.hang?.pods ?? []) : [];
}

/**
 * Whether the fuse is intact, and every selected pod takes part.
 * @param {Status} status
 */
export function isWhole(status) {
  const { selected = 0, healthy = 0 } = status.members ?? {};
  return status.fuse === "Intact" && selected > 0 && healthy >= selected;
}

/** @param {Status} status @returns {Finding | undefined} */
function hang(status) {
  if (!isHanging(status)) return undefined;
  const names = hungMembers(status);
  const predicate = names.length > 1 ? "hang, and the others wait for them" : "hangs, and the others wait for it";
  const sentence = names.length > 0 ? `${nameList(names)} ${predicate}.` : "The job hangs, and no member stands out.";
  const detail =
    status.conditions?.find(({ reason }) => reason === "MemberHangs" || reason === "NoMemberNamed")?.message ??
    "The members answer, but the program makes no progress.";
  const remedy = status.problems?.find(isAboutProgress)?.remedy;
  return { tone: "bad", state: "Hanging", outcome: "The fuse has not burnt.", how: "Hung", sentence, detail, remedy };
}

/** @param {Status} status @param {Incident} incident @returns {Finding | undefined} */
function aftermath(status, incident) {
  const past = pastIncident(incident);
  const { planned } = failureOf(incident);
  const ready = condition(status, "Ready", "False");
  if (hasNoPods(status))
    return planned ? undefined : { ...past, state: "No pods", outcome: "The group has no pods now." };
  if (status.fuse !== "Intact") {
    const waiting = ready?.reason === "TooFewMembers" ? ready.message : undefined;
    const fuse =
      status.fuse === "Forming"
        ? "The group is forming again."
        : "The fuse has burnt, and the group has not formed again yet.";
    return { ...past, tone: planned ? "warn" : "bad", state: "Interrupted", outcome: waiting ?? fuse };
  }
  if (ready || !isWhole(status)) {
    const outcome = `The group is intact again, with ${count(status.members?.healthy ?? 0, "healthy member")}.`;
    return { ...past, tone: "warn", state: "Incomplete", outcome };
  }
  if (status.timeLost?.ongoing) {
    return {
      ...past,
      tone: "warn",
      state: "Restarting",
      outcome: "The group is intact again, and its job has shown no progress yet.",
    };
  }
  return { ...past, state: "Recovered", outcome: past.outcome || "The group is intact again." };
}

/**
 * Failed members that the current incident does not name.
 * @param {Status} status
 * @param {Incident} [incident]
 * @returns {Finding | undefined}
 */
function suspects(status, incident) {
  const named = incident ? failureOf(incident).names : [];
  const failures = (status.suspects ?? [])
    .filter((suspect) => !named.includes(suspect.podName))
    .map((suspect) => failureOfSuspect(status, suspect));
  const [first] = failures;
  if (!first) return undefined;
  const how = failures.every((failure) => failure.how === first.how) ? first.how : "Failed";
  const { sentence, evidence } = describe(
    how,
    failures.flatMap((failure) => failure.names),
  );
  return { tone: "bad", state: "Member down", how, sentence, detail: evidence };
}

/** @param {Status} status @returns {Finding | undefined} */
function notReady(status) {
  const ready = condition(status, "Ready", "False");
  if (!status.members || hasNoPods(status) || (isWhole(status) && !ready)) return undefined;
  const problem = status.problems?.find((each) => each.condition === "Ready");
  if (problem && !isAboutMembers(problem)) return undefined;
  const [tone, detail] = [toneOf(problem), ready?.message];
  if (ready?.reason === "SchedulingGated") {
    return { tone: "idle", state: "Queued", sentence: "All pods wait at a scheduling gate.", detail };
  }
  const { selected = 0, healthy = 0 } = status.members;
  if (status.fuse === "Intact" && healthy < selected) {
    const sentence = `${number(healthy)} of ${count(selected, "member")} ${healthy === 1 ? "is" : "are"} healthy.`;
    return { tone, state: "Incomplete", sentence, detail };
  }
  return status.fuse === "Forming"
    ? { tone, state: "Forming", sentence: "The group is forming.", detail }
    : { tone, state: "Waiting", sentence: "The group waits for members.", detail };
}

/**
 * Pods that are stuck in termination are not selected, but the job still waits for them.
 * @param {Status} status
 */
function hasNoPods(status) {
  return !status.members?.selected && condition(status, "Ready", "False")?.reason !== "TooFewMembers";
}

/** @param {Status} status @returns {Finding} */
function calm(status) {
  if (!status.members) return { tone: "warn", state: "Unknown", sentence: "The group has no status yet." };
  const { selected = 0 } = status.members;
  if (selected === 0) {
    const detail = "Its job has ended, is suspended or has not begun, or its selector matches nothing.";
    return { tone: "idle", state: "No pods", sentence: "The group has no pods.", detail };
  }
  const subject = ["The only member is", "Both members are"][selected - 1] ?? `All ${number(selected)} members are`;
  const detail = condition(status, "ApplicationProgressing", "True") ? "The job makes progress." : "";
  return { tone: "good", state: "Healthy", sentence: `${subject} healthy.`, detail };
}
