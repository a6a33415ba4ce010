// The nodes that have a record: their order, and the words for their states and entries.

import { compareNames, lookUp, number } from "./text.js";

/** @import { Finding } from "./summary.js" */

/** @type {{state: RecordedNode["state"], tone: Finding["tone"], meaning: string}[]} Worst first. */
const STATES = [
  { state: "Closed", tone: "bad", meaning: "Fusebox's taint keeps new pods away." },
  { state: "Avoided", tone: "warn", meaning: "New pods go here only as the scheduler's last choice." },
  { state: "Open", tone: "idle", meaning: "Fusebox has no taint on this node." },
];

/** @type {Record<string, string>} */
const ENTRY_WORDS = {
  Crash: "A command crashed",
  Hang: "A rank hung",
  BrokenLink: "A link broke",
  LostPod: "A pod was lost",
  RefusedPod: "A pod did not start",
  Unready: "The node was unready",
  Left: "A pod was moved away",
  NoRoom: "Reopened for lack of room",
  Worked: "A job ran for an hour",
  Slow: "The node slowed a job",
  SoundLinks: "Its links were sound again",
};

/**
 * Orders by state, and then by the newest entry, as the command status does.
 * @param {Map<string, RecordedNode>} nodes
 */
export function worstFirst(nodes) {
  return [...nodes.values()]
    .map((node) => ({
      node,
      rank: STATES.findIndex(({ state }) => state === node.state),
      newest: Date.parse(node.record[0]?.at ?? "") || 0,
    }))
    .sort((a, b) => a.rank - b.rank || b.newest - a.newest || compareNames(a.node.name, b.node.name))
    .map(({ node }) => node);
}

/** @param {RecordedNode[]} nodes */
export function stateCounts(nodes) {
  return STATES.flatMap(({ state }) => {
    const size = nodes.filter((node) => node.state === state).length;
    return size ? `${number(size)} ${state.toLowerCase()}` : [];
  }).join(", ");
}

/** @param {RecordedNode} node */
export function stateOf(node) {
  const { tone = "idle", meaning = "" } = STATES.find(({ state }) => state === node.state) ?? {};
  return { tone, state: node.state, meaning };
}

/** @param {RecordEntry} entry */
export function entryText({ what, earlierBoot }) {
  return `${lookUp(ENTRY_WORDS, what) ?? what}${earlierBoot ? " before a reboot" : ""}`;
}
