// An incident with its timeline and first error, and a hang that lasts.

import { condition, hasNotice } from "../model/facts.js";
import { hangOutlook } from "../model/failure.js";
import { isHanging } from "../model/summary.js";
import { duration, nameList, number, shorten, timestamp } from "../model/text.js";
import { openIncident, repeatedSteps, spanOf, waterfall } from "../model/timeline.js";
import { h } from "./dom.js";
import { badge, card, output, row, table } from "./parts.js";

/** @import { Facts } from "../model/facts.js" */

/**
 * @param {Facts} facts
 * @param {string} key
 * @param {Incident | undefined} incident
 * @param {string} wanted The id in the address.
 */
export function incidentCard(facts, key, incident, wanted) {
  const status = facts.groups.get(key)?.status ?? {};
  if (!incident) {
    return (
      !isHanging(status) &&
      card({}, "No incident", [], h("p.muted", {}, "When a member fails, its story and its timeline appear here."))
    );
  }
  const lasts = incident === openIncident(status);
  const steps = repeatedSteps(incident);
  // The story names what blocks the first repair. After that one, only the condition names what blocks the next.
  const blocked = lasts && incident.action !== "None" && status.suspects?.some((suspect) => suspect.blockedBy);
  return card(
    { id: "incident", "data-incident": incident.id },
    `Incident ${incident.id}`,
    [
      badge(lasts ? { tone: "bad", state: "Ongoing" } : { tone: "past", state: "Past" }),
      h("span.muted", {}, timestamp(Date.parse(incident.at))),
      saveButton(facts, key, incident.id),
    ],
    wanted &&
      wanted !== incident.id &&
      h("p.muted", {}, `The status no longer has incident ${wanted}. This is the newest one.`),
    h("p.story", {}, incident.message ?? incident.cause),
    blocked && h("p.story", {}, condition(status, "RemediationAllowed", "False")?.message),
    incident.timeline?.length
      ? timeline(incident)
      : h("p.note", {}, "The operator recorded no timeline for this incident."),
    steps && h("p.note", {}, steps),
    incident.firstError && firstError(facts.texts.get(key), incident.firstError),
    incident.message &&
      incident.cause &&
      h("details.record", {}, h("summary", {}, "The recorded cause"), output(incident.cause)),
  );
}

/** @param {Incident} incident */
function timeline(incident) {
  const { start, failure, burn, end } = spanOf(incident);
  return [
    h(
      "ol.timeline",
      {},
      waterfall(incident).map(({ event, label, milliseconds, from, to, phase }) =>
        h(
          "li",
          { key: event, "data-event": event },
          h("span.clip", {}, label),
          h("span.offset", {}, `${number(milliseconds).replace("-", "−")} ms`),
          h("span.track", { "--from": from, "--to": to }, h(`span.${phase}`)),
        ),
      ),
    ),
    h(
      "ul.legend",
      {},
      failure > start && h("li", {}, h("span.swatch.unfinished"), "Unfinished work"),
      burn > failure && h("li", {}, h("span.swatch.detection"), `Until all were notified: ${duration(burn - failure)}`),
      end > burn && h("li", {}, h("span.swatch.restart"), "After the notification"),
    ),
  ];
}

/**
 * Shows the text that a field of the status points to, or else the field itself.
 * @param {LogText[] | undefined} texts
 * @param {string | undefined} pod
 * @param {string[] | string | undefined} report
 */
function programText(texts, pod, report) {
  const text = texts?.find((each) => each.pod === pod && each.report === report);
  const [lines, missing] = [output(text ? text.lines : report), text?.missing && h("p.note", {}, text.missing)];
  return (lines || missing) && h("div", {}, lines, missing);
}

/** @param {LogText[] | undefined} texts @param {NonNullable<Incident["firstError"]>} error */
function firstError(texts, { pod, exitCode, step, errorLines }) {
  const origin = [
    pod && nameList([pod]),
    exitCode !== undefined && `exit code ${exitCode}`,
    step !== undefined && `step ${number(step)}`,
  ];
  return h(
    "div",
    { id: "first-error" },
    h("h3", {}, "First error ", h("span.muted", {}, origin.filter(Boolean).join(" · "))),
    programText(texts, pod, errorLines) || h("p.muted", {}, "No error lines were recorded."),
  );
}

/** @param {Facts} facts @param {string} group @param {string} incident */
function saveButton(facts, group, incident) {
  const href = `report?${new URLSearchParams({ group, incident })}`;
  return (
    facts.source?.report &&
    !hasNotice(facts, "Disconnected") &&
    h("a.button", { id: incident ? "save" : "save-hang", href, download: "" }, "Save as HTML")
  );
}

/** @param {Facts} facts @param {string} key @param {Status} status */
export function hangCard(facts, key, { hang, fuse }) {
  if (!hang || fuse !== "Intact") return undefined;
  const ranks = (hang.processes ?? []).map(({ member, rank = 0, pid, location }) =>
    row(
      `${member} ${rank}`,
      String(rank),
      nameList([member]),
      String(pid ?? ""),
      h("code", {}, shorten(location ?? "unknown", 200)),
    ),
  );
  const names = nameList(hang.pods ?? []);
  const [errors, diagnosis] = [hang.errorLines, hang.output].map((report) =>
    programText(facts.texts.get(key), hang.pods?.[0], report),
  );
  return card(
    { id: "hang" },
    "Hang",
    saveButton(facts, key, ""),
    h(
      "p",
      {},
      h("strong", {}, names ? `The others wait for ${names}.` : "A deadlock, or a stuck GPU or link, looks like this."),
    ),
    ranks.length > 0 && table(["Rank", "Member", "Process", "Where it is"], ranks),
    errors && [h("h3", {}, "Last lines of its standard error"), errors],
    diagnosis && [h("h3", {}, "Output of --on-hang"), diagnosis],
    h("p.note", {}, hangOutlook(facts.groups.get(key)?.spec, Boolean(names))),
  );
}
