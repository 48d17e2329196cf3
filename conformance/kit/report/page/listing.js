// Lists the cases that match the filter.

const OPEN_GROUPS = 3; // the first card of these groups is open
const FEW = 5; // cards of a group that are shown at first
const MANY = 30; // longer lists are folded

const fits = (wanted, value) => !wanted || wanted === value;
const matchesResult = (filter, result) =>
  fits(filter.surface, result.surface) && fits(filter.status, result.status) && fits(filter.profile, result.profile);

function matchesCase(filter, { spec = [], why = "", ...name }) {
  const words = (filter.search ?? "").toLowerCase().split(/[ *]/);
  const text = `${nameOf(name)} ${why} ${spec}`.toLowerCase();
  return (
    fits(filter.case, nameOf(name)) &&
    (!filter.clause || spec.includes(filter.clause)) &&
    words.every((word) => text.includes(word))
  );
}

// select returns the entries that match the filter. An entry is a case and its selected results.
function select(report, filter) {
  const entries = report.cases.filter((c) => matchesCase(filter, c)).map((c) => ({ c, results: c.results }));
  return report.surfaces.length === 0 ? entries : narrow(entries, (result) => matchesResult(filter, result));
}

// narrow keeps the results that pass the test, and the entries that have such results.
const narrow = (entries, test) =>
  entries.map(({ c, results }) => ({ c, results: results.filter(test) })).filter(({ results }) => results.length > 0);
const cards = (entries, open) => entries.map(({ c, results }, i) => card(c, results, i < open));

// partOf returns "red" for a new failure of any kind, and otherwise the worst status of the entry.
function partOf({ results }) {
  const [[status]] = byStatus(results);
  return STATUSES[status].red ? "red" : status;
}

function clauseHeading(report, id, remark) {
  const clause = report.clauses.find((clause) => clause.id === id);
  return [
    html("h2", {}, html("a", { href: address({ clause: id }) }, id), remark),
    html(
      "p",
      { class: "rule brief", tabindex: 0, focus: ({ target }) => target.classList.add("whole") },
      prose(clause?.text),
    ),
  ];
}

// overview has a line for each of the first failures, from as many groups as possible.
function overview(groups, clue) {
  const all = groups
    .flatMap(({ list }) => list.map((entry, place) => ({ ...entry, place })))
    .sort((a, b) => a.place - b.place);
  if (all.length < 2) return null;
  const line = ({ c, results }) => {
    const [[, [worst]]] = byStatus(results);
    const link = html("a", { href: address({ case: nameOf(c) }), title: nameOf(c) }, c.why);
    return html("li", {}, link, " ", html("span", { class: "faint" }, worst.sentence));
  };
  const more = all.length > FEW && html("li", {}, `and ${all.length - FEW} more`);
  return html(
    "div",
    { class: "overview" },
    clue && html("b", {}, clue, " "),
    "First failures:",
    html("ul", {}, all.slice(0, FEW).map(line), more),
  );
}

// failures shows the entries in the groups of the report. With a filter for a clause, they are one group.
function failures(report, entries, filter) {
  const { clause } = filter;
  const byName = new Map(entries.map((entry) => [nameOf(entry.c), entry]));
  const groups = (clause ? [{ cases: report.groups.flatMap((group) => group.cases) }] : report.groups)
    .map((group) => ({ id: group.clause, list: group.cases.flatMap((name) => byName.get(nameOf(name)) ?? []) }))
    .filter(({ list }) => list.length > 0);
  const section = ({ id, list }, i) =>
    html(
      "section",
      {},
      id && clauseHeading(report, id, `: ${plural(list.length, i ? "more case" : "case")} failed`),
      cards(list.slice(0, FEW), i < OPEN_GROUPS ? 1 : 0),
      list.length > FEW &&
        fold({ class: "more printed" }, `${list.length - FEW} more`, () => cards(list.slice(FEW), 0)),
    );
  const [first, ...others] = groups.map(section);
  return [first, overview(groups, Object.keys(filter).length === 0 && report.clue), others];
}

// part returns a fold with a heading, or null if it would be empty.
function part(title, list, { open, printed = true }, content) {
  if (list.length === 0) return null;
  return fold(
    { class: printed ? "part printed" : "part", open },
    html("h2", {}, `${title}: ${plural(list.length, "case")}`),
    content,
  );
}

// changes shows what a diff has found. A result that is gone may belong to no case of the report.
function changes(report, entries, filter) {
  const failing = narrow(entries, (result) => result.change === "newly failing");
  const mended = narrow(entries, (result) => result.change === "mended");
  const { known = [], red = [] } = Object.groupBy(failing, partOf);
  const cases = new Map(report.cases.map((c) => [nameOf(c), c]));
  const isGone = (change) =>
    change.kind === "gone" && matchesResult(filter, change) && matchesCase(filter, cases.get(nameOf(change)) ?? change);
  const gone = [...Map.groupBy(report.diff.changes?.filter(isGone) ?? [], nameOf)];
  const reason = (change) => ` on ${change.surface}: ${change.sentence}`;
  const line = ([name, list]) => html("li", {}, html("b", {}, name), list.map(reason));
  return [
    part("Newly failing", failing, { open: true }, () => [failures(report, red, filter), cards(known, 0)]),
    part("Gone", gone, { open: gone.length <= MANY }, () => html("ul", {}, gone.map(line))),
    part("Mended", mended, { open: mended.length <= MANY }, () => cards(mended, 0)),
  ];
}

// listing shows the failures first. The other cases are folded, unless the filter leaves no failure.
function listing(report, filter) {
  const entries = select(report, filter);
  if (report.surfaces.length === 0 || filter.case) return cards(entries, MANY);
  const unchanged = narrow(entries, (result) => !result.change);
  const { red = [], ...others } = Object.groupBy(unchanged, partOf);
  const open = red.length === 0 && (Object.keys(filter).length > 0 || entries.length <= FEW);
  const failed = () => failures(report, red, filter);
  return [
    report.diff ? [changes(report, entries, filter), part("Still failing", red, {}, failed)] : failed(),
    Object.entries(STATUSES).map(([status, { word }]) => {
      const list = others[status] ?? [];
      const urgent = status === "incomplete" && list.length <= FEW;
      const title = word[0].toUpperCase() + word.slice(1);
      return part(title, list, { open: open || urgent, printed: status === "known" }, () =>
        cards(list, urgent ? 1 : 0),
      );
    }),
  ];
}
