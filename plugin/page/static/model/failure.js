// Which members failed and how, in words that claim no more than the evidence shows.

import { duration, lookUp, nameList } from "./text.js";

/**
 * @typedef {object} Failure
 * @property {string} how A value of incidents[].how.
 * @property {string[]} names
 * @property {string} label For a tile.
 * @property {string} sentence
 * @property {string} evidence What Fusebox saw, or empty.
 * @property {boolean} planned True for a leave, a join or a request, where nothing broke.
 */

/** @type {Record<string, [label: string, predicate: string, evidence: string]>} */
const WORDS = {
  Killed: ["Killed", "was killed", "The process was gone: its host refused connections, or a signal ended it."],
  Crashed: ["Crashed", "crashed", "The program ended with an error, or was killed."],
  Frozen: [
    "Frozen",
    "froze",
    "The host accepted connections, but the process did not answer: it was stopped, or starved of CPU.",
  ],
  Silent: [
    "Cut off or down",
    "was cut off from the network, or its host went down",
    "Nothing at all answered at the member's address.",
  ],
  CutOff: [
    "Cut off",
    "was cut off from the network",
    "The process kept running, and reported that it had lost the others.",
  ],
  Hung: ["Hung", "hung", "The pod answered, but the program made no progress, and the others waited for it."],
  Unhealthy: ["Unhealthy", "became unhealthy", "The application failed its check, or reported a failure."],
  LinkBroken: [
    "Link broken",
    "could not be reached by some members",
    "Other members, or the operator, still got an answer.",
  ],
  Left: ["Left", "left the group", "That happens when a pod ends, or is deleted or evicted."],
  Joined: ["Joined", "joined the group", "A new member begins a new epoch."],
  Requested: ["Asked to burn", "asked for a new epoch", "The application burnt the fuse itself."],
  Unreachable: [
    "No answer",
    "stopped answering",
    "The status does not say whether by a kill, a freeze or a lost network.",
  ],
  ConnectionsClosed: [
    "Disconnected",
    "dropped its connections",
    "The programs of other members failed for that reason.",
  ],
  Failed: ["Failed", "failed", ""],
};

/**
 * What a verdict, or the first word of a cause, says when the operator gives no `how`.
 * @type {Record<string, string>}
 */
const HOW_OF_VERDICT = {
  Unreachable: "Unreachable",
  Isolated: "CutOff",
  ApplicationFailed: "Failed",
  ConnectionsClosed: "ConnectionsClosed",
  CommandFailed: "Crashed",
  Reported: "Failed",
  Left: "Left",
  LinkDegraded: "LinkBroken",
};

/** @param {Incident} incident @returns {Failure} */
export function failureOf(incident) {
  const cause = incident.cause ?? "";
  const [, verdict, listed = "", detail = ""] = /^(\w+)([^(]*)(.*)/s.exec(cause) ?? [];
  const hung = verdict === "Signal" && /^\((MemberHangs|AllRanksWait|JobHangs)/.test(detail);
  // The operator may know which member failed, although not how.
  const known = incident.how === "Unclear" ? undefined : incident.how;
  const how = known ?? (hung ? "Hung" : lookUp(HOW_OF_VERDICT, verdict)) ?? "Unclear";
  const inCause = incident.how ? [] : listed.replace(/ and \d+ more/, "").split(",");
  const names = incident.members?.map((member) => member.name) ?? inCause.map((name) => name.trim()).filter(Boolean);
  const recorded = cause && `The recorded cause is: ${cause}`;
  if (how === "Unclear") return { ...describe(how, []), sentence: "The fuse burnt.", evidence: recorded };
  const failure = describe(how, names);
  if (how === "Hung" && names.length === 0) {
    return { ...failure, sentence: "The job hung.", evidence: "All ranks waited, so no member is named." };
  }
  return { ...failure, evidence: failure.evidence || recorded };
}

/**
 * The failure of a suspect, from the incident of its epoch if that names it.
 * @param {Status} status
 * @param {Suspect} suspect
 */
export function failureOfSuspect(status, suspect) {
  const recorded = (status.incidents ?? [])
    .filter((incident) => suspect.epoch === undefined || suspect.epoch === incident.epoch)
    .map(failureOf)
    .find((failure) => failure.names.includes(suspect.podName));
  return describe(recorded?.how ?? lookUp(HOW_OF_VERDICT, suspect.verdict) ?? "Failed", [suspect.podName]);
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

/** @param {string} how @param {string[]} names @returns {Failure} */
export function describe(how, names) {
  const [label, singular, evidence] = lookUp(WORDS, how) ?? [how, `failed (${how})`, ""];
  const predicate = names.length > 1 ? singular.replace(/^was/, "were").replace("its host", "their hosts") : singular;
  const sentence = `${nameList(names) || "A member"} ${predicate}.`;
  return { how, names, label, sentence, evidence, planned: ["Left", "Joined", "Requested"].includes(how) };
}
