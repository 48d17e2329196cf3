// Shows one case with its results.

// STATUSES has the verdicts and "known", the worst first. The signs work without colour.
const STATUSES = {
  fail: { sign: "✗", word: "failed", red: true },
  crash: { sign: "↯", word: "crashed", red: true },
  timeout: { sign: "∞", word: "hung", red: true },
  known: { sign: "!", word: "known to fail" },
  incomplete: { sign: "?", word: "without a result" },
  pass: { sign: "✓", word: "passed" },
  "not applicable": { sign: "–", word: "not applicable" },
};

// byStatus returns pairs of a status and its results, the worst first.
function byStatus(results) {
  const groups = Map.groupBy(results, (result) => result.status);
  return Object.keys(STATUSES)
    .filter((status) => groups.has(status))
    .map((status) => [status, groups.get(status)]);
}

// highlight marks the words of text between the beginning and the end that it shares with other.
function highlight(text, other = "") {
  const [words, others] = [text, other].map((value) => value.match(/[0-9a-f]{2}(?=[0-9a-f]*["…}])|-?\w+|./gsu) ?? []);
  let [head, tail] = [0, 0];
  const shorter = Math.min(words.length, others.length);
  while (head < shorter && words[head] === others[head]) head++;
  while (head + tail < shorter && words.at(-1 - tail) === others.at(-1 - tail)) tail++;
  const sameShape = words.length === others.length && words.every((word, i) => word === others[i] || /\w/.test(word));
  const differs = (word, i) => (sameShape ? word !== others[i] : head <= i && i < words.length - tail);
  return words.map((word, i) => (differs(word, i) ? html("mark", {}, word) : word));
}

// comparison shows the wrong call, and the call that contradicts it.
function comparison(steps, result) {
  const [wrong, conflict] = [result.step, result.conflict].map((number) =>
    steps.find((step) => step.number === number),
  );
  if (!wrong) return null;
  const inThread = (step) => (step.thread ? `thread ${step.thread}: ${step.call}` : step.call);
  return facts({
    [`Step ${result.conflict}`]: conflict && `${inThread(conflict)} → ${conflict.actual}`,
    [`Step ${result.step}`]: inThread(wrong),
    Expected: result.expected ? highlight(result.expected, result.actual) : result.verdict !== "fail" && wrong.expected,
    [wrong.expected_gist === "error" ? "Because" : "Reference"]: wrong.model,
    Actual: result.actual && highlight(result.actual, result.expected),
    Message: result.message,
    Notation: wrong.notation,
    Cause: result.cause && `The results up to this step can be explained if ${result.cause}.`,
  });
}

function stepTable(steps, result) {
  const actual = (step) => {
    if (step.number === result.step) return `✗ ${result.actual ?? STATUSES[result.verdict].word}`;
    return wasRight(step, result) ? "✓" : step.actual;
  };
  const row = (tag, ...cells) =>
    html(
      "tr",
      {},
      cells.map((cell) => html(tag, {}, cell)),
    );
  const gap = (step, i) => i > 0 && step.number > steps[i - 1].number + 1 && row("td", "…", "steps left out");
  return html(
    "table",
    { class: "steps" },
    row("th", "Step", "Call", "Expected", "Actual"),
    steps.map((step, i) => [gap(step, i), row("td", step.number, step.call, step.expected, actual(step))]),
  );
}

const STDERR_ENDS = 8; // lines that are shown at each end of standard error

// stderrFold hides the middle of a long text, because a stack trace begins with the reason in Go and
// Java, and ends with it in Python.
function stderrFold(text, open) {
  return fold({ open }, "End of standard error", () => {
    const block = html("pre", { class: "stderr" }, text || "(empty)");
    const lines = block.textContent.split("\n").map((line) => `${line}\n`);
    const hidden = lines.length - 2 * STDERR_ENDS;
    const more = html("a", { href: location.hash, click: showAll }, `… ${hidden} more lines\n`);
    function showAll(event) {
      event.preventDefault();
      replace(block, text);
    }
    return hidden > 2 ? replace(block, lines.toSpliced(STDERR_ENDS, hidden, more)) : block;
  });
}

const UNKNOWN_STEP = "The step is unknown. To find it, let the adapter log each call to standard error.";

// evidence shows one result. The steps end with the wrong step. Without tracks, they are only a table.
function evidence(c, result) {
  const timeline = result.history ?? c.timeline;
  const steps = timeline?.steps.filter((step) => result.history || step.number <= (result.step ?? Infinity)) ?? [];
  const unanswered = ["crash", "timeout", "incomplete"].includes(result.verdict);
  const drawn = steps.some((step) => step.thread || timeline.lanes?.some((track) => track.spans[0].from <= step.number));
  const rules = () =>
    c.clauses.map((clause) => html("p", { class: "rule" }, html("b", {}, clause.id), " ", prose(clause.text)));
  return [
    result.known && html("p", {}, `Known failure: ${result.known}`),
    result.hint && html("p", {}, `Note: ${result.hint}.`),
    result.abridged && html("p", {}, "Details are left out to keep this page small. Run this case alone to see them."),
    comparison(steps, result),
    unanswered && !result.abridged && stderrFold(result.stderr, true),
    ["crash", "timeout"].includes(result.verdict) && !("step" in result) && html("p", { class: "faint" }, UNKNOWN_STEP),
    drawn && timelineFigure(c, steps, timeline.lanes ?? [], result),
    result.histories && html("p", { class: "faint" }, result.histories),
    steps.length > 0 && fold({ open: !drawn }, "Steps", () => stepTable(steps, result)),
    fold({}, `Contract: ${c.spec.join(", ")}`, rules),
    !unanswered && result.stderr && stderrFold(result.stderr, false),
    result.program && fold({}, "Program that reproduces it", () => copyable("program", result.program)),
    result.again && fold({ open: true }, "Run it again", () => copyable("command", result.again)),
    html(
      "p",
      { class: "faint" },
      html("a", { class: "on-screen", href: address({ case: nameOf(c) }) }, "Link to this case"),
      " ",
      c.source,
    ),
  ];
}

// card shows the worst of the results first, and lets the reader choose another surface.
function card(c, results, open) {
  const statuses = byStatus(results);
  const sorted = statuses.flatMap(([, list]) => list);
  const [status, worst] = statuses[0] ?? [];
  const sentence = html("strong", {}, worst?.[0].sentence);
  const summary = [
    status && html("span", { class: "chip" }, `${STATUSES[status].sign} ${STATUSES[status].word}`),
    html("h3", {}, nameOf(c), worst?.[0].anomaly && `: ${worst[0].anomaly}`),
    status &&
      html(
        "span",
        { class: "faint" },
        ` on ${worst.length > 3 ? plural(worst.length, "surface") : worst.map((result) => result.surface).join(", ")}`,
      ),
    html("p", {}, c.why, html("br", {}), sentence),
  ];
  return fold({ class: "card", "data-status": status, open }, summary, () => {
    const body = html("div", {}, evidence(c, sorted[0] ?? {}));
    const options = sorted.map((result) => html("option", {}, `${result.surface}: ${STATUSES[result.status].word}`));
    function change({ target }) {
      replace(sentence, sorted[target.selectedIndex].sentence);
      replace(body, evidence(c, sorted[target.selectedIndex]));
    }
    return [sorted.length > 1 && html("select", { "aria-label": "Surface", change }, options), body];
  });
}
