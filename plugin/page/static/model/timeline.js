// The times of one incident.

import { condition } from "./facts.js";
import { failureOf } from "./failure.js";
import { count, duration, lookUp, number } from "./text.js";

/** A group may recover within a second, so its newest incident is mentioned for this long afterwards. */
const RECENT_MILLISECONDS = 300_000;

/** @type {Record<string, string>} */
const LABELS = {
  LastProgress: "Last progress",
  LastHeard: "Last sign of life",
  CommandFailed: "Command failed",
  Suspected: "First vote against it",
  HangReported: "Hang reported",
  FirstNotified: "First member notified",
  LastNotified: "Last member notified",
  Recorded: "Incident recorded",
  LeftServices: "Pod left its Services",
  BackInServices: "Pod back in its Services",
  Unready: "Pod unready or deleted",
  CommandsEnded: "All commands ended",
  Repaired: "Repair ended",
  NextEpoch: "Next epoch began",
  Intact: "New fuse intact",
  Whole: "All members healthy",
  CommandsStarted: "All commands running",
  FirstProgress: "First new progress",
  FirstStep: "First new step",
};

/**
 * What the time until the notification counts from, by the event that first showed the failure.
 * @type {Record<string, string>}
 */
const ORIGINS = {
  LastHeard: "the failed member's last sign of life",
  CommandFailed: "the failure of the command",
  LastProgress: "the last progress",
  HangReported: "the report of the hang",
};

/**
 * Milliseconds from the timeline's first point to an event.
 * @param {Incident} incident
 * @param {string} event
 */
export function offsetOf(incident, event) {
  const point = incident.timeline?.find((found) => found.event === event);
  return point && (point.milliseconds ?? 0);
}

/**
 * When the incident began, the failure first showed, all members were notified, and its last point, since 1970. The time
 * from the last step to the failure is lost, but there was nothing to detect yet, except in a hang.
 * @param {Incident} incident
 */
export function spanOf(incident) {
  const recorded = offsetOf(incident, "Recorded") ?? 0;
  const start = Date.parse(incident.at) - recorded;
  const burn = start + (offsetOf(incident, "LastNotified") ?? offsetOf(incident, "FirstNotified") ?? recorded);
  const failure = Math.min(burn, start + (firstSign(incident)?.milliseconds ?? 0));
  return { start, failure, burn, end: start + (incident.timeline?.at(-1)?.milliseconds ?? 0) };
}

/** @param {Incident} incident */
function firstSign({ timeline, how }) {
  return timeline?.find(({ event }) => event !== "LastProgress" || how === "Hung");
}

/**
 * The rows of a waterfall chart. `milliseconds` count from the failure's first sign, and `from` and `to` are shares of
 * the whole timeline.
 * @param {Incident} incident
 */
export function waterfall(incident) {
  const { start, failure, burn, end } = spanOf(incident);
  /** @param {number} time */
  const phaseUntil = (time) => {
    if (time > burn) return "restart";
    return time <= failure && failure > start ? "unfinished" : "detection";
  };
  const whole = end - start || 1;
  return (incident.timeline ?? []).map(({ event, milliseconds = 0 }, index, points) => ({
    event,
    label: lookUp(LABELS, event) ?? event,
    milliseconds: start + milliseconds - failure,
    from: (points[index - 1]?.milliseconds ?? 0) / whole,
    to: milliseconds / whole,
    phase: phaseUntil(start + milliseconds),
  }));
}

/** @param {Incident} incident */
export function repeatedSteps({ lastStep, resumedStep }) {
  if (lastStep === undefined || resumedStep === undefined) return "";
  const repeated = Math.max(0, lastStep - resumedStep + 1);
  const outcome = repeated ? `, so it repeated ${count(repeated, "step")}` : "";
  return `The job had reached step ${number(lastStep)} and resumed at step ${number(resumedStep)}${outcome}.`;
}

/**
 * Whether the job is still interrupted by its newest incident.
 * @param {Status} status
 */
export function isInterrupted(status) {
  return Boolean(status.timeLost?.ongoing) || (status.fuse === "Burnt" && Boolean(status.members?.selected));
}

/**
 * How many members were notified, how fast, and from when that counts; undefined if the incident does not say.
 * @param {Incident} incident
 */
export function notificationOf(incident) {
  const { notifiedMembers = 0 } = incident;
  if (notifiedMembers === 0 || offsetOf(incident, "FirstNotified") === undefined) return undefined;
  const { failure, burn } = spanOf(incident);
  const { how, names } = failureOf(incident);
  const members = count(notifiedMembers, names.length > 0 && how !== "LinkBroken" ? "other member" : "member");
  const origin = lookUp(ORIGINS, firstSign(incident)?.event) ?? "the detection";
  return { members, time: duration(Math.max(1, burn - failure)), origin };
}

/**
 * The newest incident, for as long as the group has not been whole again, however old it is.
 * @param {Status} status
 */
export function openIncident(status) {
  const newest = status.incidents?.[0];
  const lacksMembers = status.problems?.some((each) => each.condition === "Ready" && each.severity === "Error");
  return newest && lacksMembers && offsetOf(newest, "Whole") === undefined ? newest : undefined;
}

/**
 * The newest incident, for five minutes after its end, and in a group that is only kept for its incidents.
 * @param {Status} status
 * @param {number} now
 */
export function recentIncident(status, now) {
  const newest = status.incidents?.[0];
  if (!newest || openIncident(status)) return undefined;
  const hasEnded = condition(status, "Ready", "False")?.reason === "Ended";
  return hasEnded || now - spanOf(newest).end < RECENT_MILLISECONDS ? newest : undefined;
}
