// Nodes as boxes and members as tiles, or as the cells of a heat map.

import { byNode, notable } from "../model/members.js";
import { count, number, shortener } from "../model/text.js";
import { h } from "./dom.js";
import { icon } from "./icons.js";
import { moveFocus } from "./keyboard.js";
import { lineKeys, linesLayer } from "./lines.js";
import { memberDetails } from "./member.js";
import { card } from "./parts.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Bundle } from "../model/lines.js"
 * @import { Member } from "../model/members.js"
 * @import { Attributes } from "./dom.js"
 * @import { Controls } from "./page.js"
 * @typedef {Record<"pod" | "node", (name: string) => string>} Short
 */

const NAME_LETTERS = 16;
const NODE_LETTERS = 24;
const ROWS_PER_BOX = 3;
const MOST_TILES = 32;
const MOST_NOTABLE_TILES = 7;
const FEWEST_CELLS_PER_BOX = 4;

/** @param {Facts} facts @param {Member[]} members @param {Bundle[]} bundles @param {Controls} controls */
export function membersCard(facts, members, bundles, controls) {
  const heat = members.length > MOST_TILES;
  const selected = members.find(({ name }) => name === controls.member);
  const nodeNames = [...new Set(members.flatMap(({ node }) => node || []))];
  const nodes = nodeNames.length;
  /** @type {Short} */
  const short = {
    pod: shortener(
      members.map(({ name }) => name),
      NAME_LETTERS,
    ),
    node: shortener(nodeNames, heat ? NAME_LETTERS : NODE_LETTERS),
  };
  const unplaced = facts.source?.kind === "demo" ? "this machine" : "no known node";
  return card(
    { id: "members" },
    facts.source?.kind === "report" ? "Members at the time of the report" : "Members",
    nodes > 0 && h("span.muted", {}, `on ${count(nodes, "node")}`),
    heat &&
      h(
        "div.notable",
        {},
        notable(members)
          .slice(0, MOST_NOTABLE_TILES)
          .map((member) =>
            tile({ ...member, note: member.note ?? short.node(member.node) }, selectable(member, controls), short),
          ),
      ),
    members.length === 0 && h("p.note", {}, "There are no members to show."),
    h(
      "div.board",
      {
        role: "group",
        "aria-label": "Use the arrow keys to move between members",
        "data-heat": heat,
        "--columns": Math.ceil(members.length / (nodes || 1) / ROWS_PER_BOX),
        onkeydown: moveFocus,
      },
      boxes(members, heat, unplaced, controls, short),
      !heat && linesLayer(bundles),
    ),
    h(
      "ul.legend",
      {},
      lineKeys(bundles, !heat),
      heat && cellKeys(members),
      members.some(({ live }) => live) &&
        h("li", {}, h("span.scale"), "Phi: how strongly the others suspect that a member has failed"),
    ),
    selected && memberDetails(selected),
  );
}

/** @param {Member[]} members @param {boolean} heat @param {string} unplaced @param {Controls} controls @param {Short} short */
function boxes(members, heat, unplaced, controls, short) {
  const nodes = byNode(members);
  // The board is one stop for the tab key, however many members it has.
  const stop = members.find(({ name }) => name === controls.member) ?? nodes[0]?.[1][0];
  /** @param {Member} member */
  const draw = (member) =>
    (heat ? cell : tile)(
      member,
      {
        ...selectable(member, controls),
        "data-member": member.name,
        "data-phi": member.live?.phi,
        tabindex: member === stop ? 0 : -1,
      },
      short,
    );
  if (heat && members.length < FEWEST_CELLS_PER_BOX * nodes.length) {
    return [
      h(
        "div.tiles",
        {},
        nodes.flatMap(([, onNode]) => onNode.map(draw)),
      ),
    ];
  }

  return nodes.map(([node, onNode]) =>
    h(
      "div.node",
      {
        key: node,
        "data-node": node,
        role: "group",
        "aria-label": node || unplaced,
      },
      h("span.node-name", { title: node }, short.node(node || unplaced)),
      h("div.tiles", {}, onNode.map(draw)),
    ),
  );
}

/** @param {Member} member @param {Controls} controls @returns {Attributes} */
function selectable({ name, node, state, label, note, live }, controls) {
  const pressed = name === controls.member;
  return {
    key: name,
    title: `${name}${node && ` on ${node}`}: ${label}${note ? `, ${note}` : ""}`,
    "data-state": state,
    "aria-pressed": pressed,
    "--suspicion": live?.suspicion.toFixed(2),
    onclick: () => controls.set({ member: pressed ? "" : name, target: name }),
  };
}

/** @param {Member} member @param {Attributes} attributes @param {Short} short */
function tile({ name, state, label, how, note, live }, attributes, short) {
  // A verdict by refused connections leaves phi low, which would only puzzle on a failed tile.
  const phi = state === "failed" ? undefined : live?.phi;
  return h(
    "button.tile",
    attributes,
    h("strong", {}, short.pod(name)),
    h("span.state", {}, icon(how, how ? "failed" : state), h("span.clip", {}, label)),
    note
      ? h("small.state", {}, state === "back" && icon("back"), note)
      : phi !== undefined && h("small.state", { "aria-hidden": true }, h("span.meter"), `phi ${phi.toFixed(1)}`),
  );
}

/** @param {Member} member @param {Attributes} attributes */
function cell(member, attributes) {
  return h("button.cell", { ...attributes, "aria-label": attributes.title }, cellIcon(member));
}

/** @param {Member} member */
function cellIcon({ state, how }) {
  return state !== "healthy" && icon(state === "back" ? state : how, state);
}

/** @param {Member[]} members */
function cellKeys(members) {
  /** @type {Map<string, {example: Member, total: number}>} */
  const kinds = new Map();
  for (const member of members) {
    const label = member.state === "back" ? "Back" : member.label;
    kinds.set(label, { example: member, total: (kinds.get(label)?.total ?? 0) + 1 });
  }
  return [...kinds].map(([label, { example, total }]) =>
    h(
      "li",
      { key: label },
      h("span.cell", { "data-state": example.state }, cellIcon(example)),
      `${label}: ${number(total)}`,
    ),
  );
}
