// A shape for each tone, state and kind of failure, so that none is told by colour alone.

import { lookUp } from "../model/text.js";
import { h } from "./dom.js";

const RING = "M8 1.75a6.25 6.25 0 1 0 .01 0";
const CHECK = "M3 8.5l3.3 3.3L13 4.5";
const CROSS = "M3.5 3.5l9 9m0-9l-9 9";
const TRIANGLE = "M8 2l6.5 11.5h-13zM8 6.5v2.7m0 2.1v.01";
const RETURN = "M2.7 9.5a5.5 5.5 0 1 0 .5-4.2M2.5 2v3.7h3.7";
const CUT = "M1 8h3.5m7 0H15M7.5 3l-2 10m5-10l-2 10";

/** @type {Record<string, string>} */
const PATHS = {
  logo: "M9 1.5 3.5 9h4L7 14.5 12.5 7h-4z",
  info: `${RING}M8 7.5V11m0-6v.01`,
  good: CHECK,
  bad: "M5.3 1.5h5.4l3.8 3.8v5.4l-3.8 3.8H5.3l-3.8-3.8V5.3zM8 4.8v3.7m0 2.5v.01",
  warn: TRIANGLE,
  past: RETURN,
  idle: "M4 8h8",
  healthy: CHECK,
  failed: CROSS,
  suspected: TRIANGLE,
  back: RETURN,
  notified: "M2.5 12h11L12 9.5V6.5a4 4 0 0 0-8 0v3zM6.8 14.5h2.4",
  waits: "M5.5 3.5v9m5-9v9",
  starting: `${RING}M8 5v3l2 1.5`,
  leaving: "M2.5 8h11m-4-4l4 4-4 4",
  finished: "M4 4h8v8H4z",
  unknown: "M8 4.5a3.5 3.5 0 1 0 .01 0",
  Killed: CROSS,
  Crashed: CROSS,
  Frozen: "M8 1v14M2 4.5l12 7m0-7l-12 7M6 2l2 1.8L10 2M6 14l2-1.8 2 1.8",
  Silent: CUT,
  CutOff: CUT,
  LinkBroken: CUT,
  Hung: "M3.5 2h9m-9 12h9M4.5 2c0 6 7 6 7 12m0-12c0 6-7 6-7 12",
};

/**
 * The icon of the first name that has one.
 * @param {(string | undefined)[]} names
 */
export function icon(...names) {
  const d = names.map((name) => lookUp(PATHS, name)).find(Boolean);
  return h("svg.icon", { viewBox: "0 0 16 16", "aria-hidden": true }, h("path", { d }));
}
