// A job's life as work and lost time.

import { condition } from "./facts.js";
import { hungMembers } from "./summary.js";
import { duration } from "./text.js";
import { isInterrupted, spanOf } from "./timeline.js";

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
 * Includes the interruption that has not ended.
 * @param {Status} status
 * @param {number} now
 */
export function lostMilliseconds({ timeLost }, now) {
  return (timeLost?.seconds ?? 0) * 1000 + since(timeLost?.ongoing?.since, now);
}

/**
 * The status counts whole seconds, so a short interruption may count as zero.
 * @param {Status} status
 * @param {number} now
 */
export function lostText(status, now) {
  const lost = lostMilliseconds(status, now);
  if (lost >= 1000) return duration(Math.round(lost / 1000) * 1000);
  return status.timeLost?.interruptions || status.timeLost?.ongoing ? "under 1 s" : "none";
}

/**
 * The share of the running time that was not lost, if known.
 * @param {Status} status
 * @param {number} now
 */
export function goodput(status, now) {
  const { seconds = 0, earlierLostSeconds = 0, since: start } = status.runTime ?? {};
  const run = seconds * 1000 + since(start, now);
  const lost = lostMilliseconds(status, now) - earlierLostSeconds * 1000;
  return run > 0 ? Math.min(1, Math.max(0, 1 - lost / run)) : undefined;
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
    const span = spanOf(incident);
    if (Number.isNaN(span.start)) continue;
    const lasts = incident === status.incidents?.[0] && isInterrupted(status);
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
 * The bar from the start of the run, or from an older incident, until now. Time counts as work only within the present
 * run, and where no incident can have dropped out of the status.
 * @param {Status} status
 * @param {number} now
 */
export function lifeOf(status, now) {
  const gaps = gapsOf(status, now);
  const runStart = Date.parse(status.runTime?.since ?? "") || Infinity;
  const oldest = gaps[0]?.start ?? Infinity;
  const dropped = gaps.length >= INCIDENTS_IN_STATUS && gaps[0]?.incident.epoch !== 1;
  const knownFrom = dropped ? Math.max(runStart, oldest) : runStart;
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
  for (const gap of gaps) {
    fill(gap.start);
    segments.push(gap);
  }
  const hang = hungMembers(status).length > 0 ? condition(status, "ApplicationProgressing", "False") : undefined;
  fill(now - since(hang?.lastTransitionTime, now));
  extend("hang", now);
  return segments;
}
