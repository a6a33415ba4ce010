// All groups at a glance: their order, and where time was lost.

import { isService } from "./kinds.js";
import { gapsOf, isLowerLimit, lostMilliseconds, lostText } from "./life.js";
import { slowMilliseconds } from "./pace.js";
import { findingsOf, pastFinding } from "./summary.js";
import { compareNames, count, duration, number } from "./text.js";
import { recentIncident } from "./timeline.js";

/**
 * @import { Finding } from "./summary.js"
 * @typedef {{key: string, group: Group, status: Status, finding: Finding, past?: Finding, lost: number}} Row
 * @typedef {{name: string, milliseconds: number, time: string, note: string}} Loss
 */

const WORST_FIRST = ["bad", "warn", "good", "idle"];
const LOSSES_SHOWN = 5;
const NOT_THE_NODES_FAULT = ["Left", "Joined", "Unclear"];

/**
 * Worst first. In each tone, trouble now goes before a gap in the set-up, and history only settles a tie.
 * @param {Map<string, Group>} groups
 * @param {number} now
 * @returns {Row[]}
 */
export function rowsOf(groups, now) {
  return [...groups]
    .map(([key, group]) => {
      const status = group.status ?? {};
      const [finding] = findingsOf(status);
      const incident = finding.acute ? undefined : recentIncident(status, now);
      return {
        key,
        group,
        status,
        finding,
        past: incident && pastFinding(incident),
        lost: lostMilliseconds(status, now),
      };
    })
    .sort((a, b) => rank(a) - rank(b) || compareNames(a.key, b.key));
}

/** @param {Row} row */
function rank({ finding, past }) {
  return 4 * WORST_FIRST.indexOf(finding.tone) + (finding.acute ? 0 : 2) + (past ? 0 : 1);
}

/** @param {Row[]} rows @param {string} filter */
export function matching(rows, filter) {
  const wanted = filter.trim().toLowerCase();
  return rows.filter(({ key, finding }) =>
    `${key} ${finding.state} ${finding.sentence}`.toLowerCase().includes(wanted),
  );
}

/** @param {Row[]} rows @returns {Finding} */
export function overallFinding(rows) {
  const [bad = 0, warn = 0] = WORST_FIRST.map((tone) => rows.filter((row) => row.finding.tone === tone).length);
  const troubled = bad + warn;
  const past = rows.filter((row) => row.past && row.finding.tone === "good").length;
  const detail = past ? `${count(past, troubled ? "other group" : "group")} recovered in the last five minutes.` : "";
  if (troubled === 0) return { tone: "good", state: "Calm", sentence: "No group needs attention.", detail };
  const sentence = `${number(troubled)} of ${count(rows.length, "group")} ${troubled === 1 ? "needs" : "need"} attention.`;
  return { tone: bad ? "bad" : "warn", state: "Attention", sentence, detail };
}

/** @param {Row[]} rows @param {number} now */
export function lossesByJob(rows, now) {
  return largest(
    rows.flatMap(({ key, status, lost }) => {
      const times = (status.timeLost?.interruptions ?? 0) + (status.timeLost?.ongoing ? 1 : 0);
      const hangs = (status.timeLost?.hangs?.count ?? 0) + (status.hang?.since ? 1 : 0);
      const slow = slowMilliseconds(status);
      const notes = [
        times && count(times, "interruption"),
        hangs && count(hangs, "hang"),
        slow && `${duration(slow)} in slowdowns`,
      ];
      const time = slow ? `${isLowerLimit(status) ? "≥ " : ""}${duration(lost + slow)}` : lostText(status, now);
      const loss = { name: key, milliseconds: lost + slow, time, note: notes.filter(Boolean).join(", ") };
      return (times || loss.milliseconds) && !isService(status) ? [loss] : [];
    }),
  );
}

/**
 * Nodes that fail together share an incident's time, as in the operator's metrics.
 * @param {Row[]} rows
 * @param {number} now
 */
export function lossesByNode(rows, now) {
  /** @type {Map<string, {milliseconds: number, incidents: number}>} */
  const sums = new Map();
  for (const { incident, start, end } of rows.flatMap(({ status }) => (isService(status) ? [] : gapsOf(status, now)))) {
    if (NOT_THE_NODES_FAULT.includes(incident.how ?? "")) continue;
    const nodes = new Set(incident.members?.flatMap((member) => member.node || []));
    for (const node of nodes) {
      const { milliseconds = 0, incidents = 0 } = sums.get(node) ?? {};
      sums.set(node, { milliseconds: milliseconds + (end - start) / nodes.size, incidents: incidents + 1 });
    }
  }
  return largest(
    [...sums].map(([name, { milliseconds, incidents }]) => ({
      name,
      milliseconds,
      time: duration(milliseconds),
      note: count(incidents, "incident"),
    })),
  );
}

/** @param {Loss[]} losses */
function largest(losses) {
  return losses.sort((a, b) => b.milliseconds - a.milliseconds || compareNames(a.name, b.name)).slice(0, LOSSES_SHOWN);
}
