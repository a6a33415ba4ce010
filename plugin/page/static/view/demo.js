// The demo's buttons.

import { isStale } from "../model/facts.js";
import { lookUp } from "../model/text.js";
import { h } from "./dom.js";
import { icon } from "./icons.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Member } from "../model/members.js"
 * @import { Controls } from "./page.js"
 */

/** @type {Record<string, [label: string, icon: string]>} */
const BUTTONS = {
  kill: ["Kill", "Killed"],
  freeze: ["Freeze", "Frozen"],
  cut: ["Cut off", "CutOff"],
  hang: ["Hang", "Hung"],
  crash: ["Crash", "warn"],
  heal: ["Heal", "back"],
};

/** @param {Facts} facts @param {Member[]} members @param {Controls} controls */
export function demoBar(facts, members, controls) {
  const { actions, busy } = facts.source ?? {};
  const target = (members.find(({ name }) => name === controls.target) ?? members[0])?.name;
  if (!actions?.length || !target) return undefined;
  /** @param {{target: HTMLSelectElement}} event */
  const onchange = (event) => controls.set({ target: event.target.value });
  return h(
    "section.demo",
    { "aria-label": "Faults" },
    h("label", { for: "target" }, "Try a fault on"),
    h(
      "select",
      { id: "target", value: target, onchange },
      members.map(({ name }) => h("option", { key: name, value: name }, name)),
    ),
    actions.map((action) => {
      const [label, shape] = lookUp(BUTTONS, action) ?? [action, "warn"];
      // The attribute "disabled" would take the focus from the button that was just pressed.
      const disabled = isStale(facts) || (Boolean(busy) && action !== "heal");
      const onclick = () => disabled || controls.inject(action, target);
      return h(
        "button.button",
        { key: action, "data-action": action, "aria-disabled": disabled, onclick },
        icon(shape),
        label,
      );
    }),
    h("span.muted", { role: "status" }, controls.refusal || busy),
  );
}
