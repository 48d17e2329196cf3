// Lets a click act only on the button that the reader has aimed at. That can fail in three ways:
//
// - The first click of a double click changes the page, and the second hits something else.
// - A refresh moves a button under the pointer just before the click.
// - A refresh moves a button under a pointer that rests on another one.

const REACTION = 700; // milliseconds; longer than a double click, and than it takes to notice a move
const TREMOR = 16; // pixels that the pointer may slip within a double click
const GUARDED = ".buttons button:not([autofocus])"; // all buttons that change something or open a dialog

/** @type {WeakMap<Element, number>} maps a guarded button to when it has appeared or moved */
const movedAt = new WeakMap();

const clicks = {
  aimedAt: 0, // when the reader has last moved the pointer, or has been shown that the page moves
  /** @type {{time: number, x: number, y: number, control: Element | null}} the latest click with a pointer */
  last: { time: -Infinity, x: 0, y: 0, control: null },
  locked: false, // whether a change is under way
  timer: 0,
};

function aim() {
  clicks.aimedAt = performance.now();
}

/** @param {Element} control */
const isLocked = (control) => clicks.locked && !control.closest("dialog");

/** @type {(control: Element, time: number) => boolean} */
const hasJustMoved = (control, time) => time - (movedAt.get(control) ?? 0) < REACTION;

// markButtons shows which buttons take no click at present.
function markButtons() {
  const now = performance.now();
  const buttons = [...document.querySelectorAll(GUARDED)];
  for (const control of buttons) control.ariaDisabled = isLocked(control) || hasJustMoved(control, now) ? "true" : null;
  clearTimeout(clicks.timer);
  if (buttons.some((control) => hasJustMoved(control, now))) clicks.timer = setTimeout(markButtons, REACTION / 7);
}

/** @param {boolean} locked */
function lockButtons(locked) {
  clicks.locked = locked;
  markButtons();
}

/**
 * watchButtons changes the page, and notes the buttons that appear or move in the window.
 * @param {() => void} update
 */
function watchButtons(update) {
  const places = () => new Map([...document.querySelectorAll(GUARDED)].map((control) => [control, control.getBoundingClientRect()]));
  const before = places();
  update();
  for (const [control, { x, y }] of places()) {
    const old = before.get(control);
    if (!old || Math.hypot(x - old.x, y - old.y) > TREMOR / 2) movedAt.set(control, performance.now());
  }
  markButtons();
}

/**
 * isChosen reports whether a click is meant for the control that it has hit.
 * @type {(event: MouseEvent, control: Element | null) => boolean}
 */
function isChosen({ detail, timeStamp: time, clientX: x, clientY: y }, control) {
  const guarded = control?.matches(GUARDED);
  if (detail === 0) return !(control && guarded && isLocked(control)); // a key; the focus moves with its button
  const { last } = clicks;
  const isRepeated = time - last.time < REACTION && Math.hypot(x - last.x, y - last.y) < TREMOR;
  clicks.last = { time, x, y, control: isRepeated ? last.control : control };
  if (!control) return true;
  if (!guarded) return !isRepeated || control === last.control;
  if (isRepeated || isLocked(control)) return false;
  if (!hasJustMoved(control, time) && (movedAt.get(control) ?? 0) <= clicks.aimedAt) return true;
  aim();
  if (!control.closest("dialog")) toast("warning", "The page has moved under the pointer, so this click has changed nothing.");
  return false;
}

/** @param {MouseEvent} event */
function handleClick(event) {
  const control = event.target instanceof Element ? event.target.closest("button, a, summary, label") : null;
  if (!isChosen(event, control)) event.preventDefault();
  else if (control) actions.get(control)?.();
}

/** @param {PointerEvent} event */
function handlePointer({ type, pointerType }) {
  if (type === "pointermove" || pointerType !== "mouse") aim(); // a finger aims as it comes down
}
