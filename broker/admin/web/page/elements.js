// Builds elements, and updates the page in place. Texts always become text nodes.

/** @typedef {Node | string | false | null | undefined} Leaf */
/** @typedef {Leaf | Child[]} Child */
/** @typedef {Record<string, string | number | boolean | undefined | (() => void)>} Attributes */

/** @type {WeakMap<EventTarget, () => void>} maps a button to what it does */
const actions = new WeakMap();

/** @type {(children: Child[]) => (Node | string)[]} */
const present = (children) => children.flatMap((child) => (Array.isArray(child) ? present(child) : child === false || child == null ? [] : [child]));

/**
 * fill skips attributes that are false or undefined. A function is the action of a button.
 * @template {Element} E
 * @param {E} element
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") actions.set(element, value);
    else if (value !== false && value !== undefined) element.setAttribute(name, value === true ? "" : String(value));
  }
  element.append(...present(children));
  return element;
}

/** @type {(tag: string, attributes: Attributes, ...children: Child[]) => HTMLElement} */
const html = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

/** @type {(tag: string, attributes: Attributes, ...children: Child[]) => SVGElement} */
const svg = (tag, attributes, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/** @type {(text: string, action: () => void, attributes?: Attributes) => HTMLElement} */
const button = (text, action, attributes = {}) => html("button", { type: "button", action, ...attributes }, text);

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * show gives an element new content, but keeps the nodes that it has. So the focus, the selection
 * and the scroll positions stay. An element that can change its place needs the attribute data-key.
 * @param {Element} parent
 * @param {Child[]} children
 */
function show(parent, ...children) {
  patchChildren(parent, html("div", {}, ...children));
}

/** @param {Node} node */
const keyOf = (node) =>
  node instanceof Element ? `${node.nodeName} ${node.getAttribute("data-key") ?? node.classList[0] ?? ""}` : "";

/** @type {(parent: Element, model: Element) => void} */
function patchChildren(parent, model) {
  /** @type {Map<string, ChildNode[]>} */
  const unused = new Map();
  for (const node of parent.childNodes) unused.set(keyOf(node), [...(unused.get(keyOf(node)) ?? []), node]);
  const wanted = [...model.childNodes].map((fresh) => {
    const old = unused.get(keyOf(fresh))?.shift();
    if (old instanceof Text && fresh instanceof Text) patchText(old, fresh.data);
    if (old instanceof Element && fresh instanceof Element) patchElement(old, fresh);
    return old ?? fresh;
  });
  for (const node of [...unused.values()].flat()) node.remove();

  // A node that moves loses the focus and the selection, so the other nodes move around it.
  const inUse = [document.activeElement, getSelection()?.anchorNode ?? null];
  let place = parent.firstChild;
  for (const node of wanted) {
    if (node === place || inUse.some((used) => node.contains(used))) place = node.nextSibling;
    else parent.insertBefore(node, place);
  }
}

/** @type {(old: Element, fresh: Element) => void} */
function patchElement(old, fresh) {
  for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name) && name !== "open") old.removeAttribute(name);
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  const action = actions.get(fresh);
  if (action) actions.set(old, action);
  if (old instanceof HTMLInputElement && old.value !== old.defaultValue) old.value = old.defaultValue;
  patchChildren(old, fresh);
}

/**
 * patchText replaces only the part that differs, so that a selection of the rest stays.
 * @type {(node: Text, text: string) => void}
 */
function patchText(node, text) {
  const old = node.data;
  if (old === text) return;
  const most = Math.min(old.length, text.length);
  let [head, tail] = [0, 0];
  while (head < most && old[head] === text[head]) head++;
  while (head + tail < most && old.at(-1 - tail) === text.at(-1 - tail)) tail++;
  node.replaceData(head, old.length - head - tail, text.slice(head, text.length - tail));
}

/**
 * facts returns a list of the names and values, without the values that are missing.
 * @param {Record<string, Child>} values
 */
function facts(values) {
  const pairs = Object.entries(values).filter(([, value]) => value);
  const fact = (/** @type {[string, Child]} */ [name, value]) =>
    html("div", { "data-key": name }, html("dt", {}, name), html("dd", {}, value));
  return html("dl", {}, pairs.map(fact));
}

/** @type {(tone: string, text: string) => HTMLElement} */
const chip = (tone, text) => html("span", { class: "chip", "data-tone": tone }, text);

/** @type {(heading: string, ...text: Child[]) => HTMLElement} */
const emptyState = (heading, ...text) => html("div", { class: "empty" }, html("b", {}, heading), html("p", {}, ...text));
