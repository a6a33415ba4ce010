// Holds the page's state, and draws it after each message, click and second.

import { readAddress } from "./model/address.js";
import { disconnected, isStale, noFacts, withMessage } from "./model/facts.js";
import { follow, requestFault } from "./server.js";
import { render } from "./view/dom.js";
import { pageView } from "./view/page.js";

const REFUSAL_MILLISECONDS = 5000;

const root = /** @type {HTMLElement} */ (document.getElementById("page"));
const report = document.getElementById("facts")?.textContent;

let facts = report ? withMessage(noFacts(), JSON.parse(report)) : noFacts();
let receivedAt = 0;
let followedKey = "";
let stopFollowing = () => {};
let drawIsDue = false;
let refusalTimer = 0;

/** @type {import("./view/page.js").Controls} */
const controls = {
  member: "",
  target: "",
  filter: "",
  allNodes: false,
  refusal: "",
  set(change) {
    Object.assign(controls, change);
    draw();
  },
  async inject(action, member) {
    controls.set({ refusal: await requestFault(action, member) });
    clearTimeout(refusalTimer);
    refusalTimer = window.setTimeout(() => controls.set({ refusal: "" }), REFUSAL_MILLISECONDS);
  },
};

function draw() {
  drawIsDue = false;
  const now = report || isStale(facts) ? facts.now : facts.now + performance.now() - receivedAt;
  const { name, title, content } = pageView({ ...facts, now }, readAddress(location.hash, facts.source), controls);
  render(root, content);
  document.body.dataset.view = name;
  if (document.title !== title) document.title = title;
}

/**
 * Draws once for all messages of a frame.
 * @param {typeof facts} next
 */
function update(next) {
  facts = next;
  receivedAt = performance.now();
  if (!drawIsDue) requestAnimationFrame(draw);
  drawIsDue = true;
}

/** A hidden tab has no stream: it would keep agents polled, and hold one of the browser's six connections. */
function subscribe() {
  stopFollowing();
  followedKey = readAddress(location.hash).key;
  if (document.hidden) return;
  stopFollowing = follow(
    followedKey,
    (message) => update(withMessage(facts, message)),
    () => update(disconnected(facts)),
  );
}

function navigate() {
  if (facts.source?.group || readAddress(location.hash).key === followedKey) {
    draw();
    document.getElementById("incident")?.scrollIntoView({ block: "nearest" });
    return;
  }
  subscribe();
  controls.set({ member: "" });
  document.getElementById("headline")?.focus();
  scrollTo(0, 0);
}

addEventListener("hashchange", navigate);
addEventListener("resize", draw);
if (!report) {
  document.addEventListener("visibilitychange", subscribe);
  setInterval(() => document.hidden || draw(), 1000);
  subscribe();
}
draw();
