// The operator's list of problems, as findings. The operator decides what is on it, and this file only words it.

import { lookUp } from "./text.js";

/** @import { Finding, Tone } from "./summary.js" */

const LONGEST_HEADLINE = 160;

const ABOUT_MEMBERS = [
  "Burnt",
  "Forming",
  "TooFewMembers",
  "MembersMissing",
  "MembersStarting",
  "Incomplete",
  "SchedulingGated",
  "NoPodsSelected",
];

/**
 * Short titles, by a problem's reason or condition. Any other problem is titled by its first sentence.
 * @type {Record<string, [state: string, sentence: string]>}
 */
const TITLES = {
  Stalled: ["Stalled", "The group needs manual action."],
  ManyFailures: ["Storm", "Many members have failed at once."],
  NoMemberNamed: ["No progress", "The job pauses for unusually long, and no member is named."],
  LinksDegraded: ["Broken links", "Some members cannot reach each other."],
  AgentMissing: ["No agent", "Some pods have no agent."],
  MemberStraggles: ["Straggler", "The job often waits for one member."],
};

/** @param {Problem} problem */
export function isAboutProgress(problem) {
  return problem.condition === "ApplicationProgressing";
}

/** @param {Problem} problem */
export function isAboutMembers(problem) {
  return (
    ABOUT_MEMBERS.includes(problem.reason) && (problem.condition === "Ready" || problem.reason === "NoPodsSelected")
  );
}

/**
 * Leaves out what the summary tells in its own words: a hang, and which members are there.
 * @param {Status} status
 * @param {boolean} hanging
 * @returns {Finding[]}
 */
export function problemsOf(status, hanging) {
  return (status.problems ?? [])
    .filter((problem) => !isAboutMembers(problem) && !(hanging && isAboutProgress(problem)))
    .map(findingOf);
}

/** @param {Problem} [problem] @returns {Tone} */
export function toneOf(problem) {
  return problem?.severity === "Error" ? "bad" : "warn";
}

/** @param {Problem} problem @returns {Finding} */
function findingOf(problem) {
  const { reason, condition = "", message = "", remedy } = problem;
  const tone = toneOf(problem);
  const title = lookUp(TITLES, reason) ?? lookUp(TITLES, condition);
  if (title) return { tone, state: title[0], sentence: title[1], detail: message, remedy, reason };
  const [first = ""] = message.split(/(?<=\.) /, 1);
  const state = tone === "bad" ? "Error" : "Warning";
  return first && first.length <= LONGEST_HEADLINE
    ? { tone, state, sentence: first, detail: message.slice(first.length + 1), remedy, reason }
    : { tone, state, sentence: "The group has a problem.", detail: message, remedy, reason };
}
