// The lines between members, and their way around the tiles.

import { condition } from "./facts.js";
import { nameList } from "./text.js";

/**
 * @import { Member } from "./members.js"
 * @typedef {{kind: "waits" | "broken", from: string[], to: string}} Bundle All lines of one kind to one member.
 * @typedef {{left: number, right: number, top: number, bottom: number}} Box
 * @typedef {[x: number, y: number]} Point
 */

// In pixels. style/members.css leaves this room beside and below each tile.
const SIDE_GAP = 7;
const FIRST_LANE = 16;
const LANE_WIDTH = 4;
const LANES = 3;

/** @param {Status} status @param {Member[]} members @returns {Bundle[]} */
export function bundlesOf(status, members) {
  const waiting = members.filter((member) => member.state === "waits").map((member) => member.name);
  const reported = reportedLinks(status);
  return members.flatMap(({ name, state, observations, live }) => {
    // Silence counts only if most observers agree. Otherwise it is the observer that is cut off.
    const blind = observations.filter(({ link }) => link === "Indirect" || (link === "Silent" && live?.link === link));
    const broken = new Set([...blind.map(({ observer }) => observer), ...(reported.get(name) ?? [])]);
    /** @type {Bundle[]} */
    const bundles = [
      { kind: "waits", from: state === "hangs" ? waiting : [], to: name },
      { kind: "broken", from: [...broken], to: name },
    ];
    return bundles.filter((bundle) => bundle.from.length > 0);
  });
}

/**
 * Without views, broken links are known only from the message of LinksHealthy.
 * @param {Status} status
 */
function reportedLinks(status) {
  const message = condition(status, "LinksHealthy", "False")?.message ?? "";
  const links = message.replace(/ and \d+ more/g, "").matchAll(/[:,] ([^:]+?) cannot reach ([\w.-]*\w)/g);
  return new Map([...links].map(([, observers = "", subject]) => [subject, observers.split(", ")]));
}

/** @param {Bundle} bundle */
export function bundleText({ kind, from, to }) {
  if (kind === "broken") {
    // Only observers try to reach a member, so the sentence must not suggest that all others can.
    const observers = from.length > 2 ? `${from.length} observers` : nameList(from);
    return `${observers} cannot reach ${nameList([to])}`;
  }
  const subject = from.length > 3 ? `${from.length} members` : nameList(from);
  return `${subject} ${from.length > 1 ? "wait" : "waits"} for ${nameList([to])}`;
}

/**
 * The corners of a line from below one tile to the edge of another. Like a wire, it runs in the gaps between rows, and
 * changes rows through the free gap that is nearest to its end.
 * @param {Box} from
 * @param {Box} to
 * @param {Box[]} obstacles
 * @param {number} bundle The number of its bundle, so that different bundles run side by side.
 * @returns {Point[]}
 */
export function route(from, to, obstacles, bundle) {
  const shift = (bundle % LANES) * LANE_WIDTH;
  const [startX, endX] = [(from.left + from.right) / 2 + 3 * shift, (to.left + to.right) / 2 + 3 * shift];
  const [startY, endY] = [from.bottom + FIRST_LANE + shift, to.bottom + FIRST_LANE + shift];
  const inTheWay = obstacles.some(
    (box) => box.bottom > startY && box.top < to.top && box.left < endX && box.right > endX,
  );
  if (startY < to.top && !inTheWay)
    return [
      [startX, from.bottom],
      [startX, startY],
      [endX, startY],
      [endX, to.top],
    ];
  const between = obstacles.filter((box) => box.bottom > Math.min(startY, endY) && box.top < Math.max(startY, endY));
  const [gap = startX] = between
    .flatMap((box) => [box.left - SIDE_GAP + shift / 2, box.right + SIDE_GAP + shift / 2])
    .filter((x) => between.every((box) => x < box.left || x > box.right))
    .sort((a, b) => Math.abs(a - endX) - Math.abs(b - endX));
  return [
    [startX, from.bottom],
    [startX, startY],
    [gap, startY],
    [gap, endY],
    [endX, endY],
    [endX, to.bottom],
  ];
}
