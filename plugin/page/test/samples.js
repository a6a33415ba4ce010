// Small statuses for the tests. Times are seconds since 1970.

/** @param {number} seconds */
export const time = (seconds) => new Date(seconds * 1000).toISOString();

/** @param {Status} [changes] @returns {Status} */
export function intact(changes) {
  return { epoch: 2, fuse: "Intact", members: { selected: 3, healthy: 3 }, runTime: { since: time(10) }, ...changes };
}

/**
 * A freeze of "b" that is detected after 2 s and over after 5 s.
 * @param {number} start
 * @param {Partial<Incident>} [changes]
 * @returns {Incident}
 */
export function freeze(start, changes) {
  const points = { LastHeard: 0, FirstNotified: 2000, Recorded: 3000, Intact: 5000 };
  const timeline = Object.entries(points).map(([event, milliseconds]) => ({ event, milliseconds }));
  const members = [{ name: "b", node: "n2" }];
  return {
    id: "1-1",
    epoch: 1,
    at: time(start + 3),
    how: "Frozen",
    message: "b froze. All were notified.",
    members,
    timeline,
    ...changes,
  };
}

/** @param {string} type @param {string} status @param {string} reason @returns {Status} */
export function having(type, status, reason, message = "") {
  return { conditions: [{ type, status, reason, message, lastTransitionTime: time(90) }] };
}

/** @param {string} severity @param {string} reason @param {Partial<Problem>} [changes] @returns {Status} */
export function troubled(severity, reason, changes) {
  return { problems: [{ severity, reason, message: "Container trainer has ended. It holds the GPUs.", ...changes }] };
}

/** The problem of a group that lacks the member "b". */
export const lacking = troubled("Error", "MembersMissing", { condition: "Ready", headline: "b froze." });
