// Lists the layout faults of the open page, as it is and with every fold open.
/* global document, getComputedStyle, NodeFilter */

const ACTIONS = "button, .button, input, select, textarea, summary, table a:not(.manual a)";
// A word ends where capitals or digits begin, so that random base64 text has only short ones.
const WORD = /\p{Lu}?\p{Ll}+|\p{Lu}{2,}|\d{2,}/gu;
// A longer word is a key or a hash, which may break anywhere.
const MAX_WORD_LENGTH = 20;
// Every such word fits into this many pixels, so wider columns need no measuring.
const WIDE_COLUMN = 400;
// Widths are rounded to whole pixels.
const TOLERANCE = 1.5;

function ancestors(element) {
  return element ? [element, ...ancestors(element.parentElement)] : [];
}

// Text for screen readers is hidden by a clip path.
function isShown(element) {
  return element.checkVisibility() && ancestors(element).every((outer) => getComputedStyle(outer).clipPath === "none");
}

function describe(element) {
  return `<${element.localName}> "${element.textContent.trim().replace(/\s+/g, " ").slice(0, 40) || element.id}"`;
}

function* findOverhang() {
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth <= clientWidth) return;
  const isWide = (element) => element.getBoundingClientRect().left + element.scrollWidth > clientWidth && !element.closest(".scroll");
  const wide = [...document.body.querySelectorAll("*")].filter(isWide);
  yield `wider than the window by ${scrollWidth - clientWidth} pixels: ${wide.slice(-3).map(describe).join(", ")}`;
}

function* findActionsOffScreen() {
  const screen = { left: 0, right: document.documentElement.clientWidth };
  for (const action of [...document.querySelectorAll(ACTIONS)].filter(isShown)) {
    const { left, right } = action.getBoundingClientRect();
    const scrollBoxes = ancestors(action.parentElement).filter((outer) => getComputedStyle(outer).overflowX !== "visible");
    const limits = [screen, ...scrollBoxes.map((box) => box.getBoundingClientRect())];
    if (limits.some((limit) => left < limit.left - TOLERANCE || right > limit.right + TOLERANCE)) {
      yield `off the screen sideways: ${describe(action)}`;
    }
  }
}

function* findNarrowColumns() {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    const text = texts.currentNode;
    if (!text.data.trim() || text.parentElement.closest("svg, select, textarea")) continue;
    const column = ancestors(text.parentElement).find((outer) => !["inline", "contents"].includes(getComputedStyle(outer).display));
    const style = getComputedStyle(column);
    const room = column.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
    if (room >= WIDE_COLUMN || style.hyphens === "auto" || !isShown(text.parentElement)) continue;
    for (const { 0: word, index } of text.data.matchAll(WORD)) {
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      const width = [...range.getClientRects()].reduce((sum, part) => sum + part.width, 0);
      if (word.length <= MAX_WORD_LENGTH && width > Math.max(room, 0) + TOLERANCE) {
        yield `narrower than the word "${word}": <${column.localName}> of ${Math.round(room)} pixels`;
        break;
      }
    }
  }
}

globalThis.findLayoutFaults = () => {
  const measure = () => [...findOverhang(), ...findActionsOffScreen(), ...findNarrowColumns()];
  const faults = new Set(measure());
  const folds = [...document.querySelectorAll("main details:not([open])")].map((fold) => [fold, fold.name]);
  // Of the folds that share a name, only one can be open.
  for (const [fold] of folds) Object.assign(fold, { name: "", open: true });
  const unfolded = new Set(folds.length > 0 ? measure().filter((fault) => !faults.has(fault)) : []);
  for (const [fold, name] of folds) Object.assign(fold, { open: false, name });
  return [...faults, ...[...unfolded].map((fault) => `${fault}, once unfolded`)];
};
