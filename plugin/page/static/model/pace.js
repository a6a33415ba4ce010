// A job's pace beside its own past, what slowdowns have cost, and the pods that may cause them.

import { duration, lookUp, number, timestamp } from "./text.js";

const THREE_DIGITS = new Intl.NumberFormat("en-US", { maximumSignificantDigits: 3 });

/** @type {Record<string, string>} */
const REASONS = {
  DegradedLink: "Degraded link",
  NodeCondition: "Node condition",
  MoreWork: "More work than before",
  NewNode: "New node",
};

/**
 * What all slowdowns have cost, the present one included.
 * @param {Status} status
 */
export function slowMilliseconds({ pace }) {
  return (pace?.lostSeconds ?? 0) * 1000;
}

/**
 * Three digits are exact enough to show a change of one percent.
 * @param {number} microseconds
 */
function threeDigits(microseconds) {
  const rounded = Number(microseconds.toPrecision(3));
  return rounded < 1e6 ? `${THREE_DIGITS.format(rounded / 1e3)} ms` : `${THREE_DIGITS.format(rounded / 1e6)} s`;
}

/**
 * The figures that are known.
 * @param {Status} status
 * @returns {[name: string, value: string, meaning: string][]}
 */
export function paceFigures(status) {
  const { unit = "Step", usualMicroseconds: usual, slowdown } = status.pace ?? {};
  const per = `per ${unit.toLowerCase()}`;
  /** @type {[string, string, string][]} */
  const figures = [];
  if (usual) figures.push(["Usual", threeDigits(usual), per]);
  if (slowdown) {
    const { microseconds = 0, lostSeconds = 0, since = "" } = slowdown;
    const longer = usual ? `, ${number(100 * (microseconds / usual - 1))} % longer` : "";
    figures.push(
      ["Now", threeDigits(microseconds), per + longer],
      ["Lost to this slowdown", duration(lostSeconds * 1000), `since ${timestamp(Date.parse(since))}`],
    );
  }
  const lost = slowMilliseconds(status);
  if (lost) figures.push(["Lost to all slowdowns", duration(lost), "besides failures and hangs"]);
  return figures;
}

/**
 * A reason of a newer operator is shown by its name.
 * @param {SlowSuspect} suspect
 */
export function suspectWords({ reason = "", message = "", slowsJob }) {
  const effect = `The job ${slowsJob ? "became" : "did not become"} slower when this began.`;
  return {
    label: lookUp(REASONS, reason) ?? reason,
    evidence: slowsJob === undefined ? message : `${message} ${effect}`,
  };
}
