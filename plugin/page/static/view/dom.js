// Turns descriptions of elements into the document. Strings only ever become text nodes and attribute values.
// Elements are updated in place, so that focus, selected text and scroll positions survive an update.

import { printable } from "../model/text.js";

/**
 * Besides attributes: `key` identifies an element among its siblings, `--name` sets a CSS variable, `onNAME` a handler,
 * and `measured` returns children that depend on the layout of the rest of the page.
 * @typedef {Record<string, string | number | boolean | undefined | ((argument: never) => unknown)>} Attributes
 * @typedef {{tag: string, attributes: Attributes, children: Content[]}} Description
 * @typedef {Description | string | false | undefined} Child
 * @typedef {Child | Child[]} Content
 * @typedef {{inUse: (Node | null)[], afterLayout: (() => void)[]}} Pass
 */

const SVG_TAGS = ["svg", "g", "path", "circle"];

/** @type {WeakMap<Node, {key: string, attributes: Attributes}>} */
const drawn = new WeakMap();

/**
 * @param {string} tag A name with classes, as in "p.muted".
 * @param {Attributes} attributes
 * @param {Content[]} children
 * @returns {Description}
 */
export function h(tag, attributes = {}, ...children) {
  return { tag, attributes, children };
}

/** @param {Element} parent @param {Content[]} content */
export function render(parent, content) {
  /** @type {Pass} */
  const pass = { inUse: [document.activeElement, getSelection()?.anchorNode ?? null], afterLayout: [] };
  updateChildren(parent, content, pass);
  for (const action of pass.afterLayout) action();
}

/** @param {Element} parent @param {Content[]} content @param {Pass} pass */
function updateChildren(parent, content, pass) {
  const unused = new Map([...parent.childNodes].map((node) => [drawn.get(node)?.key, node]));
  const nodes = [...keyed(content)].map(([key, child]) => {
    const node = unused.get(key) ?? create(child);
    unused.delete(key);
    if (typeof child === "string") updateText(/** @type {Text} */ (node), printable(child));
    else updateElement(/** @type {HTMLElement} */ (node), child, pass);
    drawn.set(node, { key, attributes: typeof child === "string" ? {} : child.attributes });
    return node;
  });
  for (const node of unused.values()) node.remove();
  arrange(parent, nodes, pass);
}

/**
 * Without a key, a child is known by its place in the call of h, whichever others are left out.
 * @param {Content[]} content
 */
function keyed(content) {
  /** @type {Map<string, Description | string>} */
  const children = new Map();
  content.forEach((part, place) => {
    (Array.isArray(part) ? part : [part]).forEach((child, index) => {
      if (!child) return;
      const key = typeof child === "string" ? index : `${child.tag} ${child.attributes.key ?? index}`;
      children.set(`${place} ${key}`, child);
    });
  });
  return children;
}

/** @param {Description | string} child @returns {ChildNode} */
function create(child) {
  if (typeof child === "string") return document.createTextNode("");
  const [name = "", ...classes] = child.tag.split(".");
  const element = SVG_TAGS.includes(name)
    ? document.createElementNS("http://www.w3.org/2000/svg", name)
    : document.createElement(name);
  element.classList.add(...classes);
  return element;
}

/**
 * Replaces only the part that differs, so that a selection in the rest stays.
 * @param {Text} node
 * @param {string} text
 */
function updateText(node, text) {
  const old = node.data;
  if (old === text) return;
  const shorter = Math.min(old.length, text.length);
  let [head, tail] = [0, 0];
  while (head < shorter && old[head] === text[head]) head++;
  while (head + tail < shorter && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  node.replaceData(head, old.length - head - tail, text.slice(head, text.length - tail));
}

/** @param {HTMLElement} element @param {Description} description @param {Pass} pass */
function updateElement(element, { attributes, children }, pass) {
  const measured = /** @type {((element: Element) => Content) | undefined} */ (attributes.measured);
  if (measured) pass.afterLayout.push(() => render(element, [measured(element)]));
  else updateChildren(element, children, pass);
  const before = drawn.get(element)?.attributes ?? {};
  for (const name of Object.keys({ ...before, ...attributes })) {
    const value = attributes[name];
    if (value === before[name] || name === "key" || name === "measured") continue;
    if (name.startsWith("on") || name === "value") Reflect.set(element, name, value ?? null);
    else if (name.startsWith("--")) element.style.setProperty(name, String(value ?? ""));
    else if (value === undefined) element.removeAttribute(name);
    else element.setAttribute(name, printable(String(value)));
  }
}

/**
 * A node that is moved loses focus and selection, so the others move around the one that is in use.
 * @param {Element} parent
 * @param {ChildNode[]} nodes
 * @param {Pass} pass
 */
function arrange(parent, nodes, pass) {
  const fixed = pass.inUse.map((used) => nodes.find((node) => node.contains(used))).find(Boolean);
  let next = parent.firstChild;
  for (const node of nodes) {
    if (node === next || node === fixed) next = node.nextSibling;
    else parent.insertBefore(node, next);
  }
}
