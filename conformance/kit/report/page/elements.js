// Builds elements. Texts always become text nodes, so an adapter cannot put markup into the page.

// fill skips attributes and children that are false, null or undefined. A function is a listener.
function fill(element, attributes, children) {
  const present = (value) => value !== false && value != null;
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (present(value)) element.setAttribute(name, value);
  }
  element.replaceChildren(...children.flat(Infinity).filter(present));
  return element;
}

const html = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);
const svg = (tag, attributes, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
const replace = (element, ...children) => fill(element, {}, children);

// fold builds its content when it is first opened, because a page may have thousands of folds.
function fold(attributes, summary, content) {
  const details = html("details", attributes, html("summary", {}, summary));
  const build = () => details.open && details.children.length === 1 && details.append(html("div", {}, content()));
  details.addEventListener("toggle", build);
  build();
  return details;
}

// facts returns a list of the names and values, without the values that are missing.
function facts(values) {
  const pairs = Object.entries(values).filter(([, value]) => value);
  return html(
    "dl",
    {},
    pairs.map(([name, value]) => [html("dt", {}, name), html("dd", {}, value)]),
  );
}

// copyable returns the text with a button that copies it.
function copyable(what, text) {
  const block = html("pre", {}, text);
  const button = html("button", { "aria-label": `Copy the ${what}`, click: copy }, "Copy");
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = "Copied";
    } catch {
      getSelection().selectAllChildren(block); // a page from http:// has no navigator.clipboard
      button.textContent = document.execCommand("copy") ? "Copied" : "Selected";
    }
    setTimeout(() => (button.textContent = "Copy"), 2000);
  }
  return html("div", { class: "copyable" }, block, button);
}

// prose shows the Markdown of the contract, which has paragraphs, items and code spans.
function prose(text = "") {
  const spans = (line) => line.split("`").map((part, i) => (i % 2 ? html("code", {}, part) : part));
  return text.split(/\n\n|\n(?=[-|] )/).map((paragraph) => html("span", { class: "prose" }, spans(paragraph)));
}

const plural = (n, noun) => `${n} ${noun}${n === 1 ? "" : "s"}`;
const unique = (list) => [...new Set(list)];
