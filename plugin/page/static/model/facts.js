// Everything that the page knows: the sum of the server's messages.

/**
 * @typedef {object} Facts
 * @property {number} now The time at which the facts held, in milliseconds since 1970.
 * @property {Source} [source] Absent before the first message.
 * @property {Map<string, Group>} groups
 * @property {Map<string, Pod[]>} pods
 * @property {Map<string, AgentView[]>} views
 * @property {Map<string, LogText[]>} texts
 * @property {Map<string, RecordedNode>} nodes
 * @property {Notice[]} notices
 */

const STALE_CODES = ["Disconnected", "ClusterUnreachable", "Unauthorized", "GroupsForbidden"];

/** @returns {Facts} */
export function noFacts() {
  return {
    now: 0,
    groups: new Map(),
    pods: new Map(),
    views: new Map(),
    texts: new Map(),
    nodes: new Map(),
    notices: [],
  };
}

/** @param {Facts} facts @param {Message} message @returns {Facts} */
export function withMessage(facts, message) {
  const before = message.reset ? noFacts() : facts;
  const notices = message.notices === undefined ? before.notices : (message.notices ?? []);
  const stale = isStale({ notices });
  return {
    // Time stands still for stale facts. Otherwise an outage would be drawn as work, or as time lost.
    now: stale && facts.now ? facts.now : Date.parse(message.now),
    source: message.source ?? before.source,
    groups: merged(before.groups, message.groups),
    pods: merged(before.pods, message.pods),
    views: stale ? new Map() : merged(before.views, message.views),
    texts: merged(before.texts, message.texts),
    nodes: merged(before.nodes, message.nodes),
    notices,
  };
}

/** @param {Facts} facts @returns {Facts} */
export function disconnected(facts) {
  return { ...facts, views: new Map(), notices: [{ code: "Disconnected" }] };
}

/**
 * Whether the groups may have changed without the page learning of it.
 * @param {{notices: Notice[]}} facts
 */
export function isStale(facts) {
  return facts.notices.some((notice) => STALE_CODES.includes(notice.code));
}

/**
 * Whether the statuses may be out of date: the page does not get them, or no operator writes them.
 * @param {{notices: Notice[]}} facts
 */
export function isOutdated(facts) {
  return isStale(facts) || hasNotice(facts, "NoOperator");
}

/** @param {{notices: Notice[]}} facts @param {string} code */
export function hasNotice(facts, code) {
  return facts.notices.some((notice) => notice.code === code);
}

/**
 * The condition of that type, if it has that value.
 * @param {Status} status
 * @param {string} type
 * @param {string} value
 */
export function condition(status, type, value) {
  return status.conditions?.find((found) => found.type === type && found.status === value);
}

/** @template T @param {Map<string, T>} before @param {Record<string, T | null> | null} [changes] */
function merged(before, changes) {
  const after = new Map(before);
  for (const [key, value] of Object.entries(changes ?? {})) {
    if (value) after.set(key, value);
    else after.delete(key);
  }
  return after;
}
