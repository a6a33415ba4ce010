// The list of groups, the nodes with a record, and the jobs and nodes that lost the most time.

import { addressOf } from "../model/address.js";
import { isService } from "../model/kinds.js";
import { goodput, lostMilliseconds, lostText } from "../model/life.js";
import { lossesByJob, lossesByNode, matching, overallFinding, rowsOf } from "../model/overview.js";
import { slowMilliseconds } from "../model/pace.js";
import { duration, number, percent, shorten } from "../model/text.js";
import { h } from "./dom.js";
import { nodesView } from "./nodes.js";
import { badge, card, summary, table } from "./parts.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Loss, Row } from "../model/overview.js"
 * @import { Controls } from "./page.js"
 */

/** @param {Facts} facts @param {Controls} controls */
export function overviewView(facts, controls) {
  const rows = rowsOf(facts.groups, facts.now);
  const jobs = lossesByJob(rows, facts.now);
  const nodes = lossesByNode(rows, facts.now);
  const slow = rows.reduce((sum, row) => sum + slowMilliseconds(row.status), 0);
  return [
    summary(
      facts,
      [overallFinding(rows)],
      [
        ["Groups", number(rows.length)],
        ["Members", number(rows.reduce((sum, row) => sum + (row.status.members?.selected ?? 0), 0))],
        ["Time lost", duration(rows.reduce((sum, row) => sum + row.lost, 0))],
        ["Lost to slowdowns", slow > 0 && duration(slow)],
      ],
    ),
    h(
      "div.overview",
      {},
      groupList(matching(rows, controls.filter), facts.now, controls),
      h(
        "div.stack",
        {},
        nodesView(facts, controls),
        card(
          { id: "lost-jobs" },
          "Jobs that lost the most time",
          [],
          ranking(jobs, true),
          h("p.note", {}, jobs.length > 0 ? "Since each group was created." : "No job has lost time."),
        ),
        card(
          { id: "lost-nodes" },
          "Nodes that cost the most time",
          [],
          ranking(nodes, false),
          h(
            "p.note",
            {},
            nodes.length > 0
              ? "Where the failed member ran, in each group's last five incidents. The fault may be the program's."
              : "No incident is charged to a node.",
          ),
        ),
      ),
    ),
  ];
}

/** @param {Row[]} rows @param {number} now @param {Controls} controls */
function groupList(rows, now, controls) {
  /** @param {{target: HTMLInputElement}} event */
  const oninput = (event) => controls.set({ filter: event.target.value });
  return card(
    { id: "groups" },
    "Groups, worst first",
    h("input", {
      type: "search",
      placeholder: "Filter",
      "aria-label": "Filter the groups",
      value: controls.filter,
      oninput,
    }),
    rows.length > 0
      ? table(
          ["State", "Group", "Members", "Goodput", "Time lost"],
          rows.map((row) => groupRow(row, now)),
        )
      : h("p.note", {}, "No group matches the filter."),
  );
}

/** @param {Row} row @param {number} now */
function groupRow({ key, group, status, finding, past }, now) {
  const { healthy = 0, selected = 0 } = status.members ?? {};
  const paused = Boolean(group.spec?.remediation?.pauseRequests?.length);
  return h(
    "tr",
    { key, "data-group": key },
    h("td", {}, badge(finding)),
    h(
      "td",
      {},
      h("a", { href: addressOf(key), title: key }, shorten(key, 100)),
      h("p.muted", {}, shorten(finding.sentence, 256), paused && " Repairs are paused."),
      past && h("p.muted", {}, `${past.state}: ${shorten(past.sentence, 256)}`),
    ),
    h("td", {}, selected ? `${healthy}/${selected}` : "–"),
    h("td", {}, isService(status) ? "–" : percent(goodput(status, now))),
    h("td", {}, isService(status) ? "–" : lossCell(status, now)),
  );
}

/** @param {Status} status @param {number} now */
function lossCell(status, now) {
  const [lost, slow] = [lostText(status, now), slowMilliseconds(status)];
  return slow > 0 ? [lostMilliseconds(status, now) > 0 && lost, h("p", {}, `${duration(slow)} in slowdowns`)] : lost;
}

/** @param {Loss[]} losses @param {boolean} areGroups */
function ranking(losses, areGroups) {
  const most = losses[0]?.milliseconds || 1;
  return h(
    "ol.ranking",
    {},
    losses.map(({ name, milliseconds, time, note }) =>
      h(
        "li",
        { key: name },
        areGroups ? h("a", { href: addressOf(name), title: name }, name) : h("span", { title: name }, name),
        h("strong", {}, time),
        h("span.amount", { "--share": milliseconds / most }),
        h("small.muted", {}, note),
      ),
    ),
  );
}
