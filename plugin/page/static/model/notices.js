// What the page cannot show, why, and what the reader can do about it.

import { isOutdated } from "./facts.js";
import { lookUp } from "./text.js";

/**
 * @import { Facts } from "./facts.js"
 * @typedef {{code: string, sentence: string, advice: string, detail?: string, severe: boolean}} Explained
 */

/** @type {Record<string, [sentence: string, advice: string]>} */
const WORDS = {
  Disconnected: [
    "The connection to the command that serves this page is lost.",
    "The page keeps trying. If the command has ended, start it again and open the address that it prints.",
  ],
  ClusterUnreachable: [
    "The cluster does not answer.",
    "The page keeps trying. Agents detect failures without the API server.",
  ],
  Unauthorized: ["The cluster does not accept your login.", "Log in again. If this notice stays, restart the command."],
  NoCRD: [
    "Fusebox is not installed in this cluster.",
    "The CustomResourceDefinition of FailureGroups is missing. Install the chart, and the page goes on by itself.",
  ],
  NoOperator: [
    "The operator is not ready, or the agents cannot reach it, so the status may be out of date.",
    "Agents still notify each other, but nothing is repaired. Run kubectl fusebox check.",
  ],
  GroupsForbidden: [
    "Your account may not read FailureGroups here.",
    "Choose your namespace with --namespace, or ask for the role view.",
  ],
  PodsForbidden: [
    "Members are missing, because your account may not list pods.",
    "Only those that the status names are shown. The role view has that right.",
  ],
  NodesUnreadable: [
    "The records of nodes are missing or out of date, because the list of nodes has failed.",
    "The page keeps trying.",
  ],
  ViewsForbidden: [
    "Live suspicion (phi) is missing, because your account may not get pods/proxy.",
    "Everything else works. The role edit has that right.",
  ],
  ViewsUnreachable: [
    "Live suspicion (phi) is missing, because no agent answers.",
    "The API server must be able to reach the agents' health port, by default TCP 7118.",
  ],
  ViewsSampled: ["Live suspicion (phi) comes from at most 64 agents.", "Failures and hangs are shown for all members."],
  NoGroups: [
    "There are no FailureGroups.",
    "Groups appear here as they are created. This command watches every new multi-pod job of a namespace:",
  ],
  GroupMissing: [
    "This group does not exist.",
    "It was deleted, or is in a namespace that this page does not watch. It appears here if it is created.",
  ],
  NoStatus: [
    "The operator has not written this group's status.",
    "If that lasts, check that the operator runs and watches this namespace.",
  ],
};

/**
 * The server's notices, and those that follow from the facts.
 * @param {Facts} facts
 * @param {string} key Empty for the overview.
 */
export function noticesOf(facts, key) {
  const sent = facts.notices.filter(({ code }) => key || !/^(Views|Pods)/.test(code)).map(explain);
  // A report does nothing further, so it has no advice.
  if (facts.source?.kind === "report") {
    return sent.map((notice) => ({
      ...notice,
      sentence: `When this report was saved: ${notice.sentence}`,
      advice: "",
    }));
  }
  const severe = sent.filter((notice) => notice.severe);
  // An outage explains all else that is missing.
  return severe.length > 0 || !facts.source ? severe : [...derive(facts, key), ...sent];
}

/** @param {Facts} facts @param {string} key @returns {Explained[]} */
function derive({ groups, source }, key) {
  const group = groups.get(key);
  if (key && !group) return [explain({ code: "GroupMissing" })];
  if (group && !group.status) return [explain({ code: "NoStatus" })];
  if (groups.size === 0) {
    const detail = `kubectl label namespace ${source?.namespace || "NAME"} fusebox.dev/group=training`;
    const place = source?.namespace ? `the namespace ${source.namespace}` : "this cluster";
    return [{ ...explain({ code: "NoGroups", detail }), sentence: `There are no FailureGroups in ${place}.` }];
  }
  return [];
}

/** @param {Notice} notice @returns {Explained} */
function explain(notice) {
  const [sentence, advice] = lookUp(WORDS, notice.code) ?? [`The server reports ${notice.code}.`, ""];
  return { ...notice, sentence, advice, severe: notice.code === "NoCRD" || isOutdated({ notices: [notice] }) };
}
