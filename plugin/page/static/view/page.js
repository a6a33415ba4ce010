// The frame of the page, and the choice of its view.

import { isOutdated, isStale } from "../model/facts.js";
import { noticesOf } from "../model/notices.js";
import { printable, timestamp } from "../model/text.js";
import { h } from "./dom.js";
import { groupView } from "./group.js";
import { icon } from "./icons.js";
import { nodesView } from "./nodes.js";
import { overviewView } from "./overview.js";
import { headline, output } from "./parts.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Explained } from "../model/notices.js"
 * @typedef {object} Controls What the reader has chosen, apart from the address.
 * @property {string} member The selected tile.
 * @property {string} target The member for the demo's next fault.
 * @property {string} filter
 * @property {boolean} allNodes Whether the list of nodes is shown in full.
 * @property {string} refusal Why the demo refused the last fault.
 * @property {(change: Partial<Controls>) => void} set
 * @property {(action: string, member: string) => void} inject
 */

/** @param {Facts} facts @param {{key: string, incident: string}} address @param {Controls} controls */
export function pageView(facts, address, controls) {
  const { key } = address;
  const notices = noticesOf(facts, key);
  const group = facts.groups.get(key);
  const body = key
    ? group && groupView(facts, address, group, controls)
    : facts.groups.size > 0 && overviewView(facts, controls);
  const name = key ? "group" : "overview";
  return {
    name: facts.source ? name : "loading",
    title: printable(key ? `${key} · Fusebox` : "Fusebox"),
    content: [
      topBar(facts, key),
      h(
        "main",
        { key, "data-stale": isStale(facts) },
        h("div.notices", { role: "status", "data-pinned": isOutdated(facts) }, notices.slice(body ? 0 : 1).map(banner)),
        body || emptyView(notices[0]),
        // A record outlives its groups.
        !body && !key && nodesView(facts, controls),
      ),
    ],
  };
}

/** @param {Facts} facts @param {string} key */
function topBar(facts, key) {
  const { source } = facts;
  const owner = facts.groups.get(key)?.metadata?.ownerReferences?.[0];
  const scope = source?.namespace ? `Groups in ${source.namespace}` : "All groups";
  return h(
    "header",
    {},
    h("span.brand", {}, icon("logo"), "Fusebox"),
    h(
      "nav",
      { "aria-label": "Position" },
      source?.kind === "cluster" && (key ? h("a.clip", { href: "#/" }, scope) : h("span.clip", {}, scope)),
      key && h("strong.clip", { title: key }, key),
    ),
    owner && h("span.muted.clip", { title: owner.name }, owner.kind),
    h("span.origin.muted.clip", {}, source?.kind === "demo" ? "Demo on this machine" : source?.context),
    source && freshness(facts),
  );
}

/** @param {Facts} facts */
function freshness(facts) {
  if (facts.source?.kind === "report") return h("span", {}, `Report of ${timestamp(facts.now)}`);
  return isOutdated(facts) ? h("span", {}, "Not live") : h("span.live", {}, "Live");
}

/** @param {Explained} notice */
function banner({ code, sentence, advice, detail, severe }) {
  return h(
    "div.notice",
    { key: code, "data-notice": code, "data-tone": severe ? "warn" : "idle" },
    icon(severe ? "warn" : "info"),
    h(
      "div",
      {},
      h("strong", {}, sentence),
      " ",
      advice,
      detail && h("details", {}, h("summary", {}, "Details"), output(detail)),
    ),
  );
}

/** @param {Explained | undefined} notice */
function emptyView(notice) {
  return h(
    "div.empty",
    { "data-notice": notice?.code, "data-tone": notice?.severe ? "warn" : "idle" },
    h("div.emblem", {}, icon(notice?.severe ? "warn" : "logo")),
    headline(notice?.sentence ?? "Connecting…"),
    h("p.detail", {}, notice?.advice),
    output(notice?.detail),
  );
}
