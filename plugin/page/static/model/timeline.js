// The times of one incident.

import { count, lookUp, number } from "./text.js";

/** A group may recover within a second, so its newest incident stays in the headline for this long. */
const RECENT_MILLISECONDS = 300_000;

/** @type {Record<string, string>} */
const LABELS = {
  LastProgress: "Last progress of the job",
  LastHeard: "Last sign of life",
  CommandFailed: "Command failed",
  Suspected: "First vote against it",
  HangReported: "Hang reported",
  FirstNotified: "First member notified",
  LastNotified: "Last member notified",
  Recorded: "Incident recorded",
  LeftServices: "Pod left its Services",
  BackInServices: "Pod back in its Services",
  CommandsEnded: "All commands ended",
  Repaired: "Repair ended",
  NextEpoch: "Next epoch began",
  Intact: "Group intact again",
  CommandsStarted: "All commands running",
  FirstProgress: "First new progress",
  FirstStep: "First new step",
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
 * When the incident began, the member failed, the fuse burnt, and its last point, since 1970. The time from the last
 * step to the failure is lost, but there was nothing to detect yet, except in a hang.
 * @param {Incident} incident
 */
export function spanOf(incident) {
  const recorded = offsetOf(incident, "Recorded") ?? 0;
  const start = Date.parse(incident.at) - recorded;
  const burn = start + (offsetOf(incident, "FirstNotified") ?? recorded);
  const firstSign = incident.timeline?.find(({ event }) => event !== "LastProgress" || incident.how === "Hung");
  const failure = Math.min(burn, start + (firstSign?.milliseconds ?? 0));
  return { start, failure, burn, end: start + (incident.timeline?.at(-1)?.milliseconds ?? 0) };
}

/**
 * The rows of a waterfall chart. `from` and `to` are shares of the whole timeline.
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
    milliseconds,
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
 * The newest incident, while it lasts and for five minutes afterwards.
 * @param {Status} status
 * @param {number} now
 */
export function currentIncident(status, now) {
  const newest = status.incidents?.[0];
  return newest && (isInterrupted(status) || now - spanOf(newest).end < RECENT_MILLISECONDS) ? newest : undefined;
}
