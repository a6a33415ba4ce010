// The demo's introduction and buttons.

import { isStale } from "../model/facts.js";
import { h } from "./dom.js";
import { icon } from "./icons.js";

/**
 * @import { Facts } from "../model/facts.js"
 * @import { Member } from "../model/members.js"
 * @import { Controls } from "./page.js"
 */

/** @type {Record<string, [label: string, icon: string, meaning: string]>} */
const BUTTONS = {
  kill: ["Kill", "Killed", "Ends its process at once"],
  freeze: ["Freeze", "Frozen", "Stops its process, which then answers nothing"],
  cut: ["Cut off", "CutOff", "Drops all its packets"],
  hang: ["Hang", "Hung", "Lets it answer, but do no work"],
  heal: ["Heal all", "back", "Brings every broken member back"],
};

/** @param {Facts} facts @param {Member[]} members @param {Controls} controls */
export function demoBar(facts, members, controls) {
  const { actions, busy } = facts.source ?? {};
  const target = (members.find(({ name }) => name === controls.target) ?? members[0])?.name;
  if (!actions?.length || !target) return undefined;
  /** @param {{target: HTMLSelectElement}} event */
  const onchange = (event) => controls.set({ target: event.target.value });
  const hint = actions.includes("heal") && "A broken member stays down until you press Heal all.";
  return h(
    "section.demo",
    { "aria-label": "Faults" },
    h(
      "p.intro",
      {},
      "Six real members run one job on this machine and watch each other: break one, and see how fast Fusebox notifies the rest.",
    ),
    h("label", { for: "target" }, "Try a fault on"),
    h(
      "select",
      { id: "target", value: target, onchange },
      members.map(({ name }) => h("option", { key: name, value: name }, name)),
    ),
    Object.entries(BUTTONS).map(([action, [label, shape, title]]) => {
      // The attribute "disabled" would take the focus from the button that was just pressed.
      const disabled = isStale(facts) || Boolean(busy) || !actions.includes(action);
      const onclick = () => disabled || controls.inject(action, target);
      return h(
        "button.button",
        { key: action, title, "data-action": action, "aria-disabled": disabled, onclick },
        icon(shape),
        label,
      );
    }),
    h("span.muted", { role: "status" }, controls.refusal || busy || hint),
  );
}
