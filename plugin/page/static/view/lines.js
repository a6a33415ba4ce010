// The lines on the board, and the same in words.

import { bundleText, route } from "../model/lines.js";
import { h } from "./dom.js";

/** @import { Bundle, Point } from "../model/lines.js" */

const MOST_BUNDLES = 8;
const ENDS = { waits: "m0 2l-4 7h8z", broken: "m-4 3l8 8m0-8l-8 8" };

/** @param {Bundle[]} bundles */
export function linesLayer(bundles) {
  /** @param {Element} layer */
  const measured = (layer) => lines(layer, bundles.slice(0, MOST_BUNDLES));
  return bundles.length > 0 && h("svg.lines", { "aria-hidden": true, measured });
}

/** @param {Bundle[]} bundles @param {boolean} drawn */
export function lineKeys(bundles, drawn) {
  const rest = bundles.length - MOST_BUNDLES;
  return [
    ...bundles
      .slice(0, MOST_BUNDLES)
      .map((bundle) => h("li.line-key", {}, drawn && h(`span.stroke.${bundle.kind}`), bundleText(bundle))),
    rest > 0 && h("li", {}, `and ${rest} more`),
  ];
}

/** @param {Element} layer @param {Bundle[]} bundles */
function lines(layer, bundles) {
  const origin = layer.getBoundingClientRect();
  const obstacles = [...(layer.parentElement?.querySelectorAll(".tile, .node-name") ?? [])].map((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const name = element.getAttribute("data-member");
    return { name, left: left - origin.x, right: right - origin.x, top: top - origin.y, bottom: bottom - origin.y };
  });
  const tiles = new Map(obstacles.map((box) => [box.name, box]));
  return bundles.flatMap(({ kind, from, to }, index) =>
    from.map((name) => {
      const [start, end] = [tiles.get(name), tiles.get(to)];
      return start && end && line(kind, route(start, end, obstacles, index));
    }),
  );
}

/** @param {Bundle["kind"]} kind @param {Point[]} points */
function line(kind, points) {
  const [cx, cy] = points[0] ?? [];
  // Drawn from the common end, the dashes of a bundle's lines coincide.
  const backwards = [...points].reverse();
  const [[x, y] = [0, 0], [, laneY] = [0, 0]] = backwards;
  const side = Math.sign(laneY - y);
  return h(
    "g",
    { "data-line": kind },
    h("path.wire", { d: `M${x} ${y + 8 * side}L${backwards.slice(1).join(" ")}` }),
    h("circle", { cx, cy, r: 2 }),
    h("path", { d: ENDS[kind], transform: `translate(${x} ${y}) scale(1 ${side})` }),
  );
}
