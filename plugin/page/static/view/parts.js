// The parts that several views use.

import { ago, shorten, timestamp } from "../model/text.js";
import { isOutdated, isStale } from "../model/facts.js";
import { h } from "./dom.js";
import { icon } from "./icons.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Finding } from "../model/summary.js"
 * @import { Attributes, Content } from "./dom.js"
 * @typedef {[name: string, value: string | false | undefined, meaning?: string]} Figure
 */

const LONGEST_HEADLINE = 256;
const LONGEST_DETAIL = 600;
const LONGEST_REMEDY = 240;

/** @param {Pick<Finding, "tone" | "state">} finding */
export function badge({ tone, state }) {
  return h("span.badge", { "data-tone": tone }, icon(tone), state);
}

/** @param {string} sentence @param {string} [how] */
export function headline(sentence, how) {
  return h(
    "h1",
    { id: "headline", tabindex: -1, "aria-live": "polite", "aria-atomic": true, "data-how": how },
    sentence,
  );
}

/**
 * A report is read later, so it gives no age.
 * @param {number} time
 * @param {Facts} facts
 */
export function when(time, facts) {
  return facts.source?.kind === "report" || isStale(facts) ? timestamp(time) : ago(time, facts.now);
}

/**
 * @param {Facts} facts
 * @param {[Finding, ...Finding[]]} findings
 * @param {Figure[]} figures
 * @param {Content} [aside]
 */
export function summary(facts, [first, ...others], figures, aside) {
  const tone = isOutdated(facts) ? "idle" : first.tone;
  const state = isOutdated(facts) ? `Last known state: ${first.state}` : first.state;
  return h(
    "div.summary",
    { id: "summary", "data-tone": tone },
    h("div.emblem", {}, icon(first.how, tone)),
    h(
      "div",
      {},
      h(
        "div.title",
        {},
        headline(shorten(first.sentence, LONGEST_HEADLINE), first.how),
        first.at !== undefined && h("span.muted", {}, when(first.at, facts)),
      ),
      first.detail && h("p.detail", {}, shorten(first.detail, LONGEST_DETAIL)),
      remedy(first),
      (first.outcome || isOutdated(facts)) &&
        h("p.outcome", {}, badge({ tone, state }), " ", shorten(first.outcome ?? "", LONGEST_DETAIL)),
      others.map((other) =>
        h(
          "p.outcome",
          { key: other.reason ?? other.state },
          badge(other),
          " ",
          shorten(other.sentence, LONGEST_HEADLINE),
          " ",
          h(
            "span.muted",
            {},
            other.tone === "past"
              ? when(other.at ?? NaN, facts)
              : shorten(other.outcome ?? other.detail ?? "", LONGEST_DETAIL),
          ),
          remedy(other),
        ),
      ),
    ),
    aside,
    figureList(figures),
  );
}

/** @param {Figure[]} figures */
export function figureList(figures) {
  return h(
    "dl.figures",
    {},
    figures.map(
      ([name, value, meaning]) =>
        value && h("div", {}, h("dt", {}, name), h("dd", {}, value), meaning && h("dd.meaning", {}, meaning)),
    ),
  );
}

/** @param {Finding} finding */
function remedy(finding) {
  return finding.remedy && h("span.remedy", {}, h("strong", {}, "Remedy: "), shorten(finding.remedy, LONGEST_REMEDY));
}

/** @param {Attributes} attributes @param {string} title @param {Content} aside @param {Content[]} content */
export function card(attributes, title, aside, ...content) {
  return h(
    "section.card",
    { ...attributes, "aria-label": title },
    h("div.card-head", {}, h("h2", {}, title), aside),
    ...content,
  );
}

/** @param {string[]} columns @param {Content} rows */
export function table(columns, rows) {
  return h(
    "table",
    {},
    h(
      "thead",
      {},
      h(
        "tr",
        {},
        columns.map((name) => h("th", { scope: "col" }, name)),
      ),
    ),
    h("tbody", {}, rows),
  );
}

/** @param {string} key @param {Content[]} cells */
export function row(key, ...cells) {
  return h(
    "tr",
    { key },
    cells.map((cell) => h("td", {}, cell)),
  );
}

/**
 * A program's output. It takes the focus, so that the keyboard can scroll it.
 * @param {string[] | string | undefined} lines
 */
export function output(lines) {
  const text = [lines ?? []].flat().join("\n");
  return text && h("pre", { tabindex: 0 }, text);
}
