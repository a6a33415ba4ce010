// One group: its sentence, members, incident and life.

import { goodput, lostText } from "../model/life.js";
import { bundlesOf } from "../model/lines.js";
import { liveFindings, membersOf, stepOf } from "../model/members.js";
import { seenByName } from "../model/observations.js";
import { findingsOf, reportFindings } from "../model/summary.js";
import { number, percent } from "../model/text.js";
import { currentIncident, isInterrupted } from "../model/timeline.js";
import { demoBar } from "./demo.js";
import { h } from "./dom.js";
import { hangCard, incidentCard } from "./incident.js";
import { lifeCard } from "./life.js";
import { membersCard } from "./members.js";
import { card, output, row, summary, table } from "./parts.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Controls } from "./page.js"
 */

const MOST_MEMBERS_BESIDE_INCIDENT = 12;

/**
 * @param {Facts} facts
 * @param {{key: string, incident: string}} address
 * @param {Group} group
 * @param {Controls} controls
 */
export function groupView(facts, { key, incident: wanted }, group, controls) {
  const { now, source } = facts;
  const status = group.status ?? {};
  const pods = facts.notices.some(({ code }) => code === "PodsForbidden") ? undefined : facts.pods.get(key);

  const incident = status.incidents?.find(({ id }) => id === wanted) ?? status.incidents?.[0];
  const isReport = source?.kind === "report";
  const marked = isReport && !isInterrupted(status) ? incident : currentIncident(status, now);
  const members = membersOf(status, pods, seenByName(key, facts.views.get(key) ?? []), marked);
  const findings = isReport ? reportFindings(status, now, incident) : findingsOf(status, now, liveFindings(members));
  const columns = [
    membersCard(facts, members, bundlesOf(status, members), controls),
    h("div.stack", {}, hangCard(facts, key, status), incidentCard(facts, key, incident, wanted)),
  ];
  return [
    summary(facts, findings, figures({ ...status, step: stepOf(status, members) }, now)),
    demoBar(facts, members, controls),
    h(
      "div.columns",
      { "data-wide": members.length > MOST_MEMBERS_BESIDE_INCIDENT },
      isReport ? columns.reverse() : columns,
    ),
    lifeCard(facts, key, status, incident),
    pausesCard(group.spec?.remediation?.pauseRequests ?? []),
    conditionsCard(status.conditions ?? []),
  ];
}

/** @param {Status} status @param {number} now @returns {[string, string | undefined][]} */
function figures(status, now) {
  return [
    ["Fuse", status.fuse],
    ["Epoch", status.epoch ? number(status.epoch) : undefined],
    ["Members", status.members && `${status.members.healthy ?? 0}/${status.members.selected ?? 0}`],
    ["Goodput", percent(goodput(status, now))],
    ["Time lost", (status.members ?? status.timeLost) && lostText(status, now)],
    ["Step", status.step === undefined ? undefined : number(status.step)],
  ];
}

/** @param {string[]} reasons */
function pausesCard(reasons) {
  return (
    reasons.length > 0 &&
    card(
      { id: "pauses" },
      "Repairs are paused",
      [],
      output(reasons),
      h("p.note", {}, "Members are still watched and notified. To end a pause, run kubectl fusebox resume."),
    )
  );
}

/** @param {Condition[]} conditions */
function conditionsCard(conditions) {
  return (
    conditions.length > 0 &&
    h(
      "details.card",
      { id: "conditions" },
      h("summary", {}, "Conditions"),
      table(
        ["Condition", "Reason", "Message"],
        conditions.map(({ type, status, reason, message }) => row(type, `${type}=${status}`, reason, message)),
      ),
    )
  );
}
