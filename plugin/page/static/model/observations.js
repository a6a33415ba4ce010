// What the polled agents see, sorted by the member that they see.

import { compareNames, lookUp } from "./text.js";

/**
 * @typedef {object} Observation
 * @property {string} observer
 * @property {number} [phi]
 * @property {number} suspicion Phi as a share of its threshold, at most 1.
 * @property {string} [state]
 * @property {string} [link]
 * @typedef {{node?: string, observations: Observation[], own?: GroupView}} Seen
 */

const DEFAULT_THRESHOLD = 8;

/** @type {Record<string, string>} */
const LINKS = {
  Direct: "answers",
  Indirect: "answers only through other members",
  Unresponsive: "the host accepts, the process is silent",
  Refused: "the host refuses connections",
  Silent: "nothing answers",
};

/** @param {string | undefined} link */
export function linkText(link) {
  return lookUp(LINKS, link) ?? link ?? "unknown";
}

/**
 * Uses only the newest epoch, because an agent that was frozen or cut off still describes an old one.
 * @param {string} key
 * @param {AgentView[]} views
 */
export function seenByName(key, views) {
  const reports = views.flatMap(({ self, groups }) => {
    const own = objects(groups).find((group) => group.group === key);
    return own && typeof self?.name === "string" ? [{ self, own }] : [];
  });
  const newest = Math.max(...reports.map(({ own }) => Number(own.epoch) || 0));
  /** @type {Map<string, Seen>} */
  const seen = new Map();
  /** @param {{name: string, node?: string}} member */
  const entry = ({ name, node }) => {
    const found = seen.get(name) ?? { node: text(node), observations: [] };
    seen.set(name, found);
    return found;
  };
  for (const { self, own } of reports.sort((a, b) => compareNames(a.self.name, b.self.name))) {
    if ((own.epoch ?? 0) !== newest) continue;
    entry(self).own = own;
    for (const subject of objects(own.subjects).filter(({ name }) => text(name))) {
      const phi = typeof subject.phi === "number" ? subject.phi : undefined;
      const voted = subject.state === "Suspected" || subject.state === "Failed";
      const suspicion = voted ? 1 : Math.min(1, (phi ?? 0) / (own.threshold || DEFAULT_THRESHOLD));
      entry(subject).observations.push({
        observer: self.name,
        phi,
        suspicion,
        state: subject.state,
        link: text(subject.link),
      });
    }
  }
  return seen;
}

/**
 * The lower median, because an observer that is cut off suspects all its subjects.
 * @param {Observation[]} observations
 */
export function typical(observations) {
  const sorted = [...observations].sort((a, b) => a.suspicion - b.suspicion || (a.phi ?? 0) - (b.phi ?? 0));
  return sorted[Math.floor((sorted.length - 1) / 2)];
}

/**
 * No schema checks a view: it comes from any program on that port of a pod.
 * @template T
 * @param {T[]} [list]
 */
function objects(list) {
  return Array.isArray(list) ? list.filter(Boolean) : [];
}

/** @param {unknown} value */
function text(value) {
  return typeof value === "string" ? value : undefined;
}
