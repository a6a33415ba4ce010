// One group: its sentence, members, incident and life.

import { hasNotice } from "../model/facts.js";
import { isService } from "../model/kinds.js";
import { goodput, lostText } from "../model/life.js";
import { bundlesOf } from "../model/lines.js";
import { liveFindings, membersOf, stepOf } from "../model/members.js";
import { seenByName } from "../model/observations.js";
import { findingsOf, pastFinding } from "../model/summary.js";
import { number, percent } from "../model/text.js";
import { notificationOf, openIncident, recentIncident } from "../model/timeline.js";
import { demoBar } from "./demo.js";
import { h } from "./dom.js";
import { hangCard, incidentCard } from "./incident.js";
import { lifeCard } from "./life.js";
import { membersCard } from "./members.js";
import { paceCard } from "./pace.js";
import { card, output, row, summary, table } from "./parts.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Figure } from "./parts.js"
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
  const pods = hasNotice(facts, "PodsForbidden") ? undefined : facts.pods.get(key);

  const incident = status.incidents?.find(({ id }) => id === wanted) ?? status.incidents?.[0];
  const isReport = source?.kind === "report";
  const [open, recent] = [openIncident(status), recentIncident(status, now)];
  const members = membersOf(status, pods, seenByName(key, facts.views.get(key) ?? []), open ?? recent);
  const findings = findingsOf(status, liveFindings(members));
  // Below new trouble, a past incident would seem to be its cause. A report names its own incident all the same.
  const calm = !findings.some((finding) => finding.acute);
  const past = isReport ? incident !== open && incident : calm && recent;
  if (past) findings.push(pastFinding(past));
  const columns = [
    membersCard(facts, members, bundlesOf(status, members), controls),
    h("div.stack", {}, hangCard(facts, key, status), incidentCard(facts, key, incident, wanted)),
  ];
  const pace = paceCard(key, status);
  // The card stands first only if the headline is about it, so that it never pushes a failure out of view.
  const paceFirst = ["JobSlower", "MemberStraggles"].includes(findings[0].reason ?? "");
  return [
    demoBar(facts, members, controls),
    summary(
      facts,
      findings,
      figures({ ...status, step: stepOf(status, members) }, now),
      open ? notified(open, "") : calm && past && notified(past, "In that incident, "),
    ),
    paceFirst && pace,
    h(
      "div.columns",
      { "data-wide": members.length > MOST_MEMBERS_BESIDE_INCIDENT },
      isReport ? columns.reverse() : columns,
    ),
    lifeCard(facts, key, status, incident),
    !paceFirst && pace,
    pausesCard(group.spec?.remediation?.pauseRequests ?? []),
    conditionsCard(status.conditions ?? []),
  ];
}

/** @param {Incident} incident @param {string} lead */
function notified(incident, lead) {
  const notification = notificationOf(incident);
  return (
    notification &&
    h(
      "p.notified",
      { id: "notified" },
      `${lead}Fusebox notified ${notification.members} within `,
      h("strong", {}, notification.time),
      h("small.muted", {}, ` counted from ${notification.origin}`),
    )
  );
}

/** @param {Status} status @param {number} now @returns {Figure[]} */
function figures(status, now) {
  const losesTime = !isService(status) && (status.members ?? status.timeLost);
  return [
    ["Fuse", status.fuse, "burns at a failure, to notify all"],
    ["Epoch", status.epoch ? number(status.epoch) : undefined, "rises with each new fuse"],
    ["Members", status.members && `${status.members.healthy ?? 0}/${status.members.selected ?? 0}`, "are healthy"],
    ["Goodput", losesTime && percent(goodput(status, now)), "of the time was not lost"],
    ["Time lost", losesTime && lostText(status, now), "to failures and hangs"],
    ["Step", status.step === undefined ? undefined : number(status.step), "that the program has reached"],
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
