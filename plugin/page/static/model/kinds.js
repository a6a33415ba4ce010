// The words for each type of group.

import { lookUp } from "./text.js";

/** @type {Record<string, string>} */
const NOUNS = { ClusteredService: "service", ModelReplica: "replica" };

/**
 * A status without a type counts as a job's.
 * @param {Status} status
 */
export function nounOf(status) {
  return lookUp(NOUNS, status.type) ?? "job";
}

/**
 * A service goes on when a member fails, so it has no time lost and no goodput.
 * @param {Status} status
 */
export function isService(status) {
  return status.type === "ClusteredService";
}
