// Which members failed and how. The sentences are the operator's; this file adds short labels and the evidence.

import { duration, lookUp } from "./text.js";

/**
 * @typedef {object} Failure
 * @property {string} how A value of incidents[].how.
 * @property {string[]} names
 * @property {string} label For a tile.
 * @property {string} sentence The first one of the incident's story.
 * @property {string} evidence What Fusebox saw, or empty.
 * @property {boolean} planned True for a leave, a join or a request, where nothing broke.
 */

/** @type {Record<string, [label: string, evidence: string]>} */
const WORDS = {
  Killed: ["Killed", "The process was gone: its host refused connections, or a signal ended it."],
  Crashed: ["Crashed", "The program ended with an error, or was killed."],
  Frozen: [
    "Frozen",
    "The host accepted connections, but the process did not answer: it was stopped, or starved of CPU.",
  ],
  Silent: ["Cut off or down", "Nothing at all answered at the member's address."],
  CutOff: ["Cut off", "The process kept running, and reported that it had lost the others."],
  Hung: ["Hung", "The pod answered, but the program made no progress, and the others waited for it."],
  Unhealthy: ["Unhealthy", "The application failed its check, or reported a failure."],
  LinkBroken: ["Link broken", "Other members, or the operator, still got an answer."],
  Left: ["Left", "That happens when a pod ends, or is deleted or evicted."],
  Joined: ["Joined", "A new member begins a new epoch."],
  Requested: ["Asked to burn", "The application burnt the fuse itself."],
  Unreachable: ["No answer", "The status does not say whether by a kill, a freeze or a lost network."],
};

/**
 * What a verdict says when no incident names the member.
 * @type {Record<string, string>}
 */
const HOW_OF_VERDICT = { Unreachable: "Unreachable", Isolated: "CutOff", LinkDegraded: "LinkBroken" };

/** @param {Incident} incident @returns {Failure} */
export function failureOf({ how = "Unclear", members = [], cause = "", message = cause }) {
  const [label, evidence] = lookUp(WORDS, how) ?? ["Failed", cause && `The recorded cause is: ${cause}`];
  const [sentence = ""] = message.split(/(?<=\.)\s/, 1);
  const planned = ["Left", "Joined", "Requested"].includes(how);
  return { how, names: members.map(({ name }) => name), label, sentence, evidence, planned };
}

/**
 * The failure of a suspect, from an incident about it since its verdict, or else from that verdict.
 * @param {Status} status
 * @param {Suspect} suspect
 */
export function failureOfSuspect(status, { podName, verdict, epoch = 0 }) {
  const recorded = status.incidents?.find(
    (incident) => (incident.epoch ?? 0) >= epoch && incident.members?.some(({ name }) => name === podName),
  );
  return failureOf(recorded ?? { id: "", at: "", how: lookUp(HOW_OF_VERDICT, verdict) });
}

/**
 * What Fusebox will do about a hang.
 * @param {Group["spec"]} spec
 * @param {boolean} [named] Whether the hang names a member.
 */
export function hangOutlook(spec, named = true) {
  const field = named ? "burnAfterSeconds" : "burnWhenAllWaitAfterSeconds";
  const { [field]: seconds, burnWhenLifelessAfterSeconds: lifeless } = spec?.detection?.hang ?? {};
  const limits = [
    seconds && `${duration(seconds * 1000)} ${named ? "without progress" : "in which all ranks wait"}`,
    lifeless && `at least ${duration(lifeless * 1000)} in which watched ranks show no sign of life`,
  ].filter(Boolean);
  if (limits.length === 0)
    return `A hang burns the fuse only if the group sets detection.hang.${field} or burnWhenLifelessAfterSeconds.`;
  if (spec?.remediation?.pauseRequests?.length) return "The group is paused, so this hang does not burn the fuse.";
  return `The group is set to burn the fuse after ${limits.join(", or after ")}.`;
}
