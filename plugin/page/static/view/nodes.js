// The card of the nodes that have a record.

import { addressOf } from "../model/address.js";
import { entryText, stateCounts, stateOf, worstFirst } from "../model/nodes.js";
import { number } from "../model/text.js";
import { h } from "./dom.js";
import { badge, card, when } from "./parts.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Controls } from "./page.js"
 */

const NODES_SHOWN = 8;

/** @param {Facts} facts @param {Controls} controls */
export function nodesView(facts, controls) {
  const nodes = worstFirst(facts.nodes);
  const shown = controls.allNodes ? nodes : nodes.slice(0, NODES_SHOWN);
  return (
    nodes.length > 0 &&
    card(
      { id: "node-records" },
      "Nodes with a record",
      h("span.muted", {}, stateCounts(nodes)),
      shown.map((node) => nodeView(node, facts)),
      nodes.length > NODES_SHOWN &&
        h(
          "button.button",
          { type: "button", onclick: () => controls.set({ allNodes: !controls.allNodes }) },
          controls.allNodes ? "Show fewer" : `Show all ${number(nodes.length)}`,
        ),
    )
  );
}

/** @param {RecordedNode} node @param {Facts} facts */
function nodeView(node, facts) {
  const state = stateOf(node);
  const newest = node.record[0];
  const latest = newest ? entryLine(newest, facts) : "Nothing is recorded";
  return h(
    "details",
    { key: node.name, "data-record": node.name },
    h(
      "summary",
      {},
      h("strong", {}, node.name),
      " ",
      badge(state),
      node.cordoned && " cordoned",
      h("small.muted", {}, node.damaged ? `The annotation ${node.damaged} is damaged.` : latest),
    ),
    h("p", {}, state.meaning),
    h(
      "ul",
      {},
      node.record.map((entry) => h("li", {}, entryLine(entry, facts), h("small.muted", {}, groupName(entry, facts)))),
    ),
    h("p", {}, "To clear the node after its repair:"),
    h("pre", {}, node.clear),
  );
}

/** @param {RecordEntry} entry @param {Facts} facts */
function entryLine(entry, facts) {
  return `${entryText(entry)}, ${when(Date.parse(entry.at), facts)}`;
}

/**
 * A record outlives its groups, so only a group that still exists gets a link.
 * @param {RecordEntry} entry
 * @param {Facts} facts
 */
function groupName({ group = "" }, facts) {
  return facts.groups.has(group) ? h("a", { href: addressOf(group) }, group) : group;
}
