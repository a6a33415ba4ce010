// The details of the selected member.

import { linkText } from "../model/observations.js";
import { memberSentences } from "../model/members.js";
import { h } from "./dom.js";
import { row, table } from "./parts.js";

/** @param {import("../model/members.js").Member} member */
export function memberDetails(member) {
  const rows = member.observations.map(({ observer, link, phi }) =>
    row(observer, observer, linkText(link), phi?.toFixed(1)),
  );
  return h(
    "div.member",
    { id: "member" },
    h("h3", {}, member.name, member.node && h("span.muted", {}, ` on ${member.node}`)),
    h("p", {}, memberSentences(member).join(" ")),
    rows.length > 0
      ? table(["Observer", "What it sees", "Phi"], rows)
      : h("p.note", {}, "There is no live view of this member."),
  );
}
