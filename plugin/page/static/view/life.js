// The group's incidents. Unless it is a service, they stand below one bar of its whole life.

import { addressOf } from "../model/address.js";
import { failureOf } from "../model/failure.js";
import { isService, nounOf } from "../model/kinds.js";
import { gapsOf, hungMilliseconds, isLowerLimit, lifeOf, wholeSeconds } from "../model/life.js";
import { duration, nameList, timestamp } from "../model/text.js";
import { h } from "./dom.js";
import { icon } from "./icons.js";
import { card, when } from "./parts.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Gap } from "../model/life.js"
 * @import { Attributes } from "./dom.js"
 */

const LABELS = {
  work: "Work",
  unfinished: "Unfinished work",
  detection: "Detection",
  restart: "Waiting to resume",
  hang: "Hang",
  unknown: "Not recorded",
};

/** A gap below this share of the bar may be narrower than its minimum width in style/history.css. */
const NARROW_SHARE = 0.01;

/** @param {Facts} facts @param {string} key @param {Status} status @param {Incident | undefined} selected */
export function lifeCard(facts, key, status, selected) {
  /**
   * The address of the newest incident has no id, so that the page follows the next one.
   * @param {Gap} gap
   */
  const link = ({ incident }) => {
    const follows = incident === status.incidents?.[0] && !facts.source?.incident;
    return {
      key: incident.id,
      href: addressOf(key, follows ? "" : incident.id),
      "aria-current": incident === selected,
    };
  };
  const captions = gapsOf(status, facts.now).map((gap) => gapCaption(gap, link(gap), facts, isService(status)));
  const incidents = captions.length > 0 && h("div.incidents", {}, captions);
  if (isService(status)) return incidents && card({ id: "life" }, "Incidents", [], incidents);
  const segments = lifeOf(status, facts.now);
  const start = segments[0]?.start;
  if (start === undefined) return undefined;
  const whole = Math.max(1, facts.now - start);
  const hung = hungMilliseconds(status, facts.now);
  const gaps = segments.filter((segment) => segment.kind === "gap");
  const kinds = segments.flatMap(({ kind }) => (kind === "gap" ? ["detection", "restart"] : kind));
  if (gaps.some((gap) => gap.failure > gap.start)) kinds.push("unfinished");
  return card(
    { id: "life" },
    `The ${nounOf(status)}'s life`,
    [
      h("span.muted", {}, `${duration(whole)}, from ${timestamp(start)}`),
      h(
        "ul.legend",
        {},
        Object.entries(LABELS).map(
          ([kind, label]) => kinds.includes(kind) && h("li", {}, h(`span.swatch.${kind}`), label),
        ),
        gaps.some((gap) => (gap.end - gap.start) / whole < NARROW_SHARE) && h("li", {}, "Short gaps are drawn wider"),
      ),
    ],
    h(
      "div.life",
      {},
      segments.map((segment) => {
        const length = segment.end - segment.start;
        return segment.kind === "gap"
          ? gapBar(segment, { ...link(segment), "--length": length })
          : h(`span.${segment.kind}`, { "--length": length, title: `${LABELS[segment.kind]}: ${duration(length)}` });
      }),
    ),
    incidents,
    hung > 0 && h("p.note", {}, `Hangs without a burn account for ${wholeSeconds(hung)} of the time lost.`),
    isLowerLimit(status) &&
      h("p.note", {}, "The time lost is a lower limit, because Fusebox did not always see the progress."),
  );
}

/** @param {Gap} gap @param {Attributes} attributes */
function gapBar({ incident, start, failure, burn, end }, attributes) {
  const title = `Incident ${incident.id}: ${failureOf(incident).sentence}`;
  return h(
    "a.gap",
    { ...attributes, "data-gap": incident.id, title, "aria-label": title },
    h("span.unfinished", { "--length": failure - start }),
    h("span.detection", { "--length": burn - failure }),
    h("span.restart", { "--length": end - burn || 1 }),
  );
}

/** @param {Gap} gap @param {Attributes} attributes @param {Facts} facts @param {boolean} ofService */
function gapCaption({ incident, start, end }, attributes, facts, ofService) {
  const { how, label, names, planned } = failureOf(incident);
  return h(
    "a",
    attributes,
    h(
      "span.state",
      {},
      icon(how, planned ? "leaving" : "warn"),
      h("span", {}, h("strong", {}, label), " ", nameList(names)),
    ),
    h(
      "small.muted",
      {},
      when(Date.parse(incident.at), facts),
      end > start && !ofService && ` · ${duration(end - start)} lost`,
    ),
  );
}
