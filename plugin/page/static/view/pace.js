// The card of a job's pace, with the pods that may slow it down.

import { paceFigures, suspectWords } from "../model/pace.js";
import { nameList } from "../model/text.js";
import { h } from "./dom.js";
import { badge, card, figureList } from "./parts.js";

/** @param {string} key @param {Status} status */
export function paceCard(key, status) {
  const { slowdown, suspects = [] } = status.pace ?? {};
  const figures = paceFigures(status);
  return (
    figures.length + suspects.length > 0 &&
    card(
      { id: "pace" },
      "Pace",
      slowdown && badge({ tone: "warn", state: "Slower" }),
      figures.length > 0 && figureList(figures),
      suspects.length > 0
        ? [h("h3", {}, "Suspects, likeliest first"), h("ol", {}, suspects.map(suspectItem))]
        : slowdown && h("p.note", {}, "Fusebox has no suspect. The program, its data or its storage may be the cause."),
      slowdown && h("p.note", {}, "To accept this pace, run ", h("code", {}, `kubectl fusebox resume ${key}`)),
    )
  );
}

/** @param {SlowSuspect} suspect */
function suspectItem(suspect) {
  const { pod = "", node } = suspect;
  const { label, evidence } = suspectWords(suspect);
  return h(
    "li",
    { "data-suspect": pod },
    h("strong", {}, nameList([pod])),
    node && ` on ${nameList([node])}`,
    ` · ${label}`,
    h("p.muted", {}, evidence),
  );
}
