// Draws a timeline as SVG. A scene has its steps and tracks, and the result that it shows.

const CHAR = 7.25; // pixels of a character in the font of timeline.css
const ROW = 24;
const GAP = 8; // between columns
const COLOURS = 6; // of owners, in timeline.css
const MOST_TRACKS = 14; // until the reader asks for all
const PAPER = 960; // width of a printed picture

// fit shortens a text in the middle, because names often differ at their end.
function fit(text, most) {
  const chars = [...text];
  const tail = Math.floor(most / 3);
  return chars.length <= most
    ? text
    : [...chars.slice(0, most - tail - 1), "…", ...chars.slice(chars.length - tail)].join("");
}

const textOf = (span) => fit(span.text, 40);
const covers = (span, step) => span.from <= step.number && step.number <= span.to;
const label = (x, row, text, style) => svg("text", { x, y: row * ROW + 16, class: style }, text);
const box = (left, right, row) =>
  svg("rect", { x: left, y: row * ROW + 2, width: right - left, height: ROW - 4, rx: 3 });

// wasRight reports whether the step was compared and had the expected result.
function wasRight(step, result) {
  if (step.actual) return step.actual === step.expected;
  return result.verdict === "pass" ? !step.thread : step.number < result.step;
}

// headings returns the rows above the tracks. Each has a name, a style, and a text for a step.
function headings({ steps, result }) {
  const isWrong = (step) => step.number === result.step;
  const actual = (step) => {
    if (isWrong(step)) return result.actual_gist === step.expected_gist ? "differs" : (result.actual_gist ?? STATUSES[result.verdict].word);
    return wasRight(step, result) ? "✓" : step.actual ? "?" : "";
  };
  const groups = unique(steps.map((step) => step.group).filter(Boolean));
  const afterGap = (step) => step.number > 1 && !steps.some((other) => other.number === step.number - 1);
  return [
    {
      name: "step",
      style: "faint",
      text: (step) => `${afterGap(step) ? "… " : ""}${step.number}${isWrong(step) ? " ✗" : ""}`,
    },
    { name: "call", style: "bold", text: (step) => step.operation },
    { name: "group", style: "", text: (step) => (groups.length > 1 ? fit(step.group ?? "", 12) : "") },
    { name: "by", style: "", text: (step) => fit(step.member ?? "", 12) },
    { name: "settles", style: "", text: (step) => fit(step.settles ?? "", 16) },
    { name: result.verdict ? "expected" : "returns", style: "faint", text: (step) => step.expected_gist },
    { name: "actual", style: "actual", text: actual },
  ].filter((row) => steps.some(row.text));
}

// layOut returns a column for each of the steps, wide enough for the texts that begin in it.
function layOut(scene, steps, left) {
  const rows = headings(scene);
  const lengths = new Map(steps.map((step) => [step, Math.max(...rows.map((row) => row.text(step).length))]));
  const side = (step) => Math.sign(step.number - (scene.result.step ?? 0));
  for (const span of scene.tracks.flatMap((track) => track.spans)) {
    // A text can use several columns, but must not cross the frame of the wrong step.
    const room = steps.filter((step) => covers(span, step)).filter((step, _, [first]) => side(step) === side(first));
    for (const step of room) lengths.set(step, Math.max(lengths.get(step), textOf(span).length / room.length));
  }
  return steps.map((step) => {
    const width = Math.ceil(lengths.get(step) * CHAR) + 8;
    const column = { step, left: left + GAP, right: left + GAP + width, middle: left + GAP + width / 2 };
    left = column.right;
    return column;
  });
}

function drawTrack(track, row, columns, owners) {
  return track.spans.map((span) => {
    const covered = columns.filter((column) => covers(span, column.step));
    if (covered.length === 0) return null;
    const colour = span.owner ? `owner-${owners.indexOf(span.owner) % COLOURS}` : "unowned";
    return svg(
      "g",
      { class: `span ${colour}${span.in_flight ? " in-flight" : ""}` },
      box(covered[0].left - 3, covered.at(-1).right + 3, row),
      label(covered[0].left + 3, row, textOf(span)),
    );
  });
}

// drawThreads draws each call as a bar from its beginning to its return. The scale is not linear:
// a column is the earliest instant at which its call can take effect, and time passes in the gaps.
function drawThreads(threads, columns, result) {
  let now = 0;
  const instants = columns.map(({ step }) => (now = Math.max(now, step.at?.[0] ?? step.number)));
  const share = (time, i, neighbour) => (GAP * (time - instants[i])) / (instants[neighbour] - instants[i]) || 0;
  return columns.map(({ step, middle }, i) => {
    if (!step.thread) return null;
    const [from, to] = step.at ?? [step.number, step.number];
    const during = (j) =>
      columns[j] && columns[j].step.thread !== step.thread && from <= instants[j] && instants[j] <= to;
    let [first, last] = [i, i];
    while (during(first - 1)) first--;
    while (during(last + 1)) last++;
    const row = threads.indexOf(step.thread);
    const marked = [result.step, result.conflict].includes(step.number);
    const overhang = (time, j, neighbour) => Math.max(0, Math.min(GAP, share(time, j, neighbour)));
    return svg(
      "g",
      { class: marked ? "call marked" : "call" },
      box(
        columns[first].left - overhang(from, first, first - 1),
        columns[last].right + overhang(to, last, last + 1),
        row,
      ),
      label(middle, row, step.operation, "centred"),
    );
  });
}

// drawConflict joins the two calls that contradict each other, with a bracket above the threads.
function drawConflict(threads, columns, result) {
  const ends = columns.filter(({ step }) => [result.step, result.conflict].includes(step.number));
  if (ends.length < 2) return null;
  const y = ({ step }) => (step.thread ? threads.indexOf(step.thread) : threads.length) * ROW + 2;
  return [
    svg("path", { class: "conflict", d: `M${ends[0].middle} ${y(ends[0])}V-6H${ends[1].middle}V${y(ends[1])}` }),
    svg(
      "text",
      { x: ends[1].middle, y: -11, class: "bad", "text-anchor": "end" },
      `${result.step} contradicts ${result.conflict}`,
    ),
  ];
}

// draw returns the picture of some steps of the scene, with names of at most mostName characters.
function draw(scene, steps, mostName = 32) {
  const { tracks, result } = scene;
  const rows = headings(scene);
  const threads = unique(steps.map((step) => step.thread).filter(Boolean)).sort((a, b) => a - b);
  const owners = unique(
    tracks
      .flatMap((track) => track.spans)
      .sort((a, b) => a.from - b.from)
      .map((span) => span.owner)
      .filter(Boolean),
  );
  const names = [...threads.map((n) => `thread ${n}`), ...[...rows, ...tracks].map((row) => fit(row.name, mostName))];
  const margin = Math.ceil(Math.max(...names.map((name) => name.length)) * CHAR) + 10;
  const columns = layOut(scene, steps, margin);
  const y = result.conflict ? -ROW : -2;
  const [width, height] = [columns.at(-1).right + GAP, names.length * ROW + 2 - y];
  const frame = ({ step, left, right }) => {
    const style = step.number === result.step ? "column wrong" : "column";
    return svg("rect", {
      class: style,
      "data-step": step.number,
      x: left - GAP / 2,
      width: right - left + GAP,
      height: names.length * ROW,
    });
  };
  return svg(
    "svg",
    { class: "timeline", width, height, viewBox: `0 ${y} ${width} ${height}` },
    svg("rect", { class: "paper", y, width, height }),
    drawThreads(threads, columns, result),
    rows.map((row, i) =>
      columns.map(({ step, middle }) =>
        label(
          middle,
          threads.length + i,
          row.text(step),
          `centred ${row.style}${step.number === result.step ? " at-fault" : ""}`,
        ),
      ),
    ),
    tracks.map((track, i) => drawTrack(track, threads.length + rows.length + i, columns, owners)),
    drawConflict(threads, columns, result),
    columns.map(frame),
    svg(
      "g",
      { class: "names" },
      svg("rect", { class: "paper", x: -1, y, width: margin, height }),
      names.map((name, row) => label(4, row, name, "faint")),
    ),
  );
}

// drawForPaper breaks the picture into pieces that fit on a sheet. Two calls that contradict each
// other stay in one piece, which may have to shrink.
function drawForPaper(scene) {
  const columns = layOut(scene, scene.steps, 0);
  const pair = columns.find(({ step }) => [scene.result.step, scene.result.conflict].includes(step.number));
  const last = (scene.result.conflict && pair?.right) || Infinity;
  const pieces = Map.groupBy(columns, (column) => Math.floor(Math.min(column.right, last) / PAPER));
  return [...pieces.values()].map((piece) =>
    draw(
      scene,
      piece.map((column) => column.step),
    ),
  );
}

// save downloads the picture as a file with its own styles.
function save(scene) {
  const picture = draw(scene, scene.steps);
  picture.prepend(svg("style", {}, document.getElementById("timeline-style").textContent.replace(/\s+/g, " ")));
  const href = `data:image/svg+xml,${encodeURIComponent(`${new XMLSerializer().serializeToString(picture)}\n`)}`;
  html("a", { href, download: `${scene.id}.svg` }).click();
}

// describeStep shows the call, its answer and the state of the model.
function describeStep({ allSteps, result }, step) {
  const wrong = step.number === result.step;
  const micros = step.at?.map((nanos) => (nanos / 1000).toFixed(1)).join(" to ");
  const before = allSteps.find((other) => other.number === step.number - 1)?.state;
  const old = new Set(before?.split("\n"));
  const lines = step.state
    .trimEnd()
    .split("\n")
    .map((line) => [before && !old.has(line) ? html("mark", {}, line) : line, "\n"]);
  return facts({
    [`Step ${step.number}`]: step.call,
    Thread: step.thread && `${step.thread}${micros ? `, from ${micros} µs` : ""}`,
    Expected: step.expected,
    Actual: step.actual ?? (wrong && result.actual),
    Reference: step.model,
    Notation: step.notation,
    "State after": step.state && lines,
  });
}

// keepTextsInView moves the names, and the texts of spans that begin to the left of the view.
function keepTextsInView(view) {
  const names = view.querySelector(".names");
  const edge = view.scrollLeft + names.firstChild.width.baseVal.value;
  names.setAttribute("transform", `translate(${view.scrollLeft})`);
  for (const [bar, text] of [...view.querySelectorAll(".span")].map((span) => span.children)) {
    const room = bar.width.baseVal.value - text.textContent.length * CHAR - 10;
    text.setAttribute("dx", Math.max(0, Math.min(room, edge - bar.x.baseVal.value)));
  }
}

// walkable returns the picture and a panel. The pointer and the arrow keys choose the step in the panel.
// The panel floats while the pointer is on the picture, and stays after a click.
function walkable(scene) {
  const { steps } = scene;
  const picture = draw(scene, steps, innerWidth < 600 ? 14 : undefined);
  const frames = [...picture.querySelectorAll(".column")];
  const panel = html("div", { class: "panel", "aria-live": "polite" });
  const view = html(
    "div",
    {
      class: "view",
      tabindex: 0,
      role: "group",
      "aria-label": "Timeline",
      keydown,
      pointermove: point,
      click: point,
      focus: () => panel.classList.add("pinned"),
      scroll: () => keepTextsInView(view),
    },
    picture,
  );
  let current;

  function choose(i) {
    if (!steps[i] || i === current) return;
    frames[current]?.classList.remove("current");
    frames[(current = i)].classList.add("current");
    panel.style.minHeight = `${panel.offsetHeight}px`; // a panel that shrinks would move the page
    replace(panel, describeStep(scene, steps[i]));
  }
  function reveal() {
    const { x, width } = frames[current].getBBox();
    const margin = frames[0].getBBox().x;
    view.scrollLeft = Math.min(x - margin, Math.max(view.scrollLeft, x + width + 4 * GAP - view.clientWidth));
  }
  function point(event) {
    choose(frames.indexOf(event.target));
  }
  function keydown(event) {
    const i = { ArrowLeft: current - 1, ArrowRight: current + 1, Home: 0, End: steps.length - 1 }[event.key];
    if (i === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    choose(i);
    reveal();
  }

  const wrong = steps.findIndex((step) => step.number === scene.result.step);
  choose(Math.max(0, wrong));
  requestAnimationFrame(reveal);
  return { view, panel };
}

const LEGENDS = {
  event:
    "A track is group · topic/partition, coloured by its owner. “a: at #2”: member a gets offset 2 next. “▶#2”: offset 2 is in flight.",
  message: "A track is group · topic. “at #2”: offset 2 comes next. “▶#2”: offset 2 is in flight.",
  pubsub: "A track is subscription · topic. “at #2”: offset 2 comes next. “▶#2”: the handler got offset 2 in this step.",
  assign: "A track is member · topic.",
};

// timelineFigure shows the steps of a case. If there are too many tracks, it prefers tracks with late changes.
function timelineFigure({ id, system }, allSteps, allTracks, result, mostTracks = MOST_TRACKS) {
  const steps = allSteps.slice(1); // the title shows the constructor
  const changed = (track) => track.spans.findLast((span) => span.from <= steps.at(-1).number)?.from;
  const begun = allTracks.filter(changed);
  const shown = new Set(begun.toSorted((a, b) => changed(b) - changed(a)).slice(0, mostTracks));
  const scene = { id, steps, allSteps, result, tracks: begun.filter((track) => shown.has(track)) };
  const { view, panel } = walkable(scene);
  const showAll = () => figure.replaceWith(timelineFigure({ id, system }, allSteps, allTracks, result, Infinity));
  const sheets = html("div", { class: "sheets", print: () => replace(sheets, drawForPaper(scene)) });
  const order = result.history
    ? "Bars that overlap ran at the same time. The columns are the order that fits the other results best. "
    : "This is one possible order of the threads. ";
  const title = html(
    "div",
    { class: "title faint" },
    "The coloured tracks show the state of a correct broker, made with ",
    html("code", {}, allSteps[0].call),
  );
  const caption = html(
    "figcaption",
    {},
    steps.some((step) => step.thread) && order,
    steps.some((step) => step.actual && step.number !== result.step && !wasRight(step, result)) &&
      "“?”: the result does not fit this order either. ",
    shown.size > 0 && LEGENDS[system],
    scene.tracks.some((track) => track.name.startsWith("log ")) && " “holds #0–2”: the log keeps offsets 0 to 2.",
    html("span", { class: "on-screen" }, " Point at a step to see its call, or click and use ← and →. "),
    shown.size < begun.length && html("button", { click: showAll }, `Show all ${begun.length} tracks`),
    html("button", { click: () => save(scene) }, "Save as SVG"),
  );
  const figure = html("figure", {}, title, view, sheets, panel, caption);
  return figure;
}
