// A job's life as work and lost time.

import { isService } from "./kinds.js";
import { slowMilliseconds } from "./pace.js";
import { isHanging } from "./summary.js";
import { duration } from "./text.js";
import { isInterrupted, openIncident, spanOf } from "./timeline.js";

/**
 * @typedef {{kind: "gap", start: number, failure: number, burn: number, end: number, incident: Incident}} Gap
 * @typedef {Gap | {kind: "work" | "unknown" | "hang", start: number, end: number}} Segment
 */

const INCIDENTS_IN_STATUS = 5;

/** @param {string | undefined} time @param {number} now */
function since(time, now) {
  return Math.max(0, now - Date.parse(time ?? "")) || 0;
}

/**
 * The start of the hang that has not ended.
 * @param {Status} status
 */
function hangStart(status) {
  if (!isHanging(status) || status.timeLost?.ongoing) return undefined;
  return status.hang?.since;
}

/**
 * The reported hangs without a burn, also one that has not ended.
 * @param {Status} status
 * @param {number} now
 */
export function hungMilliseconds({ timeLost, hang }, now) {
  return (timeLost?.hangs?.seconds ?? 0) * 1000 + since(hang?.since, now);
}

/**
 * Interruptions and hangs, also one that has not ended. A restarted job that hangs before its first step has both.
 * @param {Status} status
 * @param {number} now
 */
export function lostMilliseconds(status, now) {
  if (isService(status)) return 0;
  const { seconds = 0, ongoing, hangs } = status.timeLost ?? {};
  const present = Math.max(since(ongoing?.since, now), since(status.hang?.since, now));
  return (seconds + (hangs?.seconds ?? 0)) * 1000 + present;
}

/** @param {Status} status */
export function isLowerLimit({ timeLost }) {
  return (timeLost?.measuredInterruptions ?? 0) < (timeLost?.interruptions ?? 0);
}

/** @param {number} milliseconds */
export function wholeSeconds(milliseconds) {
  return duration(Math.round(milliseconds / 1000) * 1000);
}

/**
 * The status counts whole seconds, so a short interruption may count as zero.
 * @param {Status} status
 * @param {number} now
 */
export function lostText(status, now) {
  const lost = lostMilliseconds(status, now);
  if (isLowerLimit(status)) return lost >= 1000 ? `≥ ${wholeSeconds(lost)}` : "unknown";
  if (lost >= 1000) return wholeSeconds(lost);
  return status.timeLost?.interruptions || status.timeLost?.ongoing ? "under 1 s" : "none";
}

/**
 * The share of the running time that was lost neither to failures nor to slowdowns, if known.
 * @param {Status} status
 * @param {number} now
 */
export function goodput(status, now) {
  const { seconds = 0, earlierLostSeconds = 0, since: start } = status.runTime ?? {};
  const run = seconds * 1000 + since(start, now);
  const lost = lostMilliseconds(status, now) + slowMilliseconds(status) - earlierLostSeconds * 1000;
  return run > 0 ? Math.min(1, Math.max(0, 1 - lost / run)) : undefined;
}

/**
 * An elastic job works again long before its lost member is back.
 * @param {Incident} incident
 */
function untilResumed(incident) {
  return { ...incident, timeline: incident.timeline?.filter(({ event }) => event !== "Whole") };
}

/**
 * The time that each incident took, oldest first and without overlap.
 * @param {Status} status
 * @param {number} now
 */
export function gapsOf(status, now) {
  /** @type {Gap[]} */
  const gaps = [];
  for (const incident of [...(status.incidents ?? [])].reverse()) {
    const span = spanOf(isService(status) ? incident : untilResumed(incident));
    if (Number.isNaN(span.start)) continue;
    const lasts =
      incident === status.incidents?.[0] && (isService(status) ? openIncident(status) : isInterrupted(status));
    const start = Math.max(span.start, gaps.at(-1)?.end ?? 0);
    const end = Math.max(start, span.end, lasts ? now : 0);
    gaps.push({
      kind: "gap",
      start,
      failure: Math.max(start, span.failure),
      burn: Math.max(start, span.burn),
      end,
      incident,
    });
  }
  return gaps;
}

/**
 * The hangs that the status keeps, oldest first.
 * @param {Status} status
 * @param {number} now
 */
function hangsOf(status, now) {
  const ended = [...(status.timeLost?.hangs?.recent ?? [])].reverse();
  return [...ended, { since: hangStart(status), seconds: Infinity }].flatMap(({ since: time = "", seconds = 0 }) => {
    const start = Date.parse(time);
    const end = Math.min(now, start + seconds * 1000);
    return end > start ? [{ kind: /** @type {const} */ ("hang"), start, end }] : [];
  });
}

/**
 * The bar from the start of the run, or from an older incident, until now. Time counts as work only within the present
 * run, and where no incident or hang can have dropped out of the status.
 * @param {Status} status
 * @param {number} now
 */
export function lifeOf(status, now) {
  const gaps = gapsOf(status, now);
  const runStart = Date.parse(status.runTime?.since ?? "") || Infinity;
  const hangs = hangsOf(status, now);
  const losses = [...gaps, ...hangs].sort((a, b) => a.start - b.start);
  const oldest = losses[0]?.start ?? Infinity;
  const { count = 0, recent = [] } = status.timeLost?.hangs ?? {};
  const knownFrom = Math.max(
    runStart,
    (gaps.length >= INCIDENTS_IN_STATUS && gaps[0]?.incident.epoch !== 1 && gaps[0]?.start) || 0,
    (count > recent.length && hangs[0]?.start) || 0,
  );
  const interruptedFrom = Date.parse(status.timeLost?.ongoing?.since ?? "") || Infinity;
  /** @type {Segment[]} */
  const segments = [];
  /** @param {"work" | "unknown" | "hang"} kind @param {number} end */
  const extend = (kind, end) => {
    const start = segments.at(-1)?.end ?? Math.min(runStart, oldest);
    if (end > start) segments.push({ kind, start, end });
  };
  /** @param {number} end */
  const fill = (end) => {
    extend("unknown", Math.min(knownFrom, end));
    extend("work", Math.min(interruptedFrom, end));
    extend("unknown", end);
  };
  for (const loss of losses) {
    fill(loss.start);
    if (loss.kind === "gap") segments.push(loss);
    else extend("hang", loss.end);
  }
  fill(now);
  return segments;
}
