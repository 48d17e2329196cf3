// Remembers the last minutes of each group, and draws them.

const LONGEST_SPAN = 300_000; // milliseconds
const SHORTEST_SPAN = 30_000;
const LONGEST_STEP = 90_000; // a hidden tab may get only one turn a minute

/** @typedef {{time: number, lag: number, acknowledged: number, failed: number}} Sample */
/** @typedef {{time: number, value: number}} Point */

/** @type {Map<string, Sample[]>} maps TOPIC/GROUP to its samples, the oldest first */
let samples = new Map();

/** @type {(topic: Topic, group: Group) => Sample[]} */
const samplesOf = (topic, group) => samples.get(`${topic.name}/${group.name}`) ?? [];

/** @param {Overview} overview */
function remember({ time: text, topics }) {
  const time = Date.parse(text);
  /** @type {(topic: Topic, group: Group) => [string, Sample[]]} */
  const extend = (topic, group) => {
    const { lag, acknowledged, failed } = group;
    const old = samplesOf(topic, group);
    const last = old.at(-1);
    // Counters fall if the group was created again. A very short step would give a wild rate.
    const continues = last && acknowledged >= last.acknowledged && failed >= last.failed && time - last.time < LONGEST_STEP;
    const kept = continues ? old.filter((sample) => time - sample.time <= LONGEST_SPAN && time - sample.time >= 900) : [];
    return [`${topic.name}/${group.name}`, [...kept, { time, lag, acknowledged, failed }]];
  };
  samples = new Map(topics.flatMap((topic) => topic.groups.map((group) => extend(topic, group))));
}

/** @type {(list: Sample[], counter: "acknowledged" | "failed") => Point[]} */
const rates = (list, counter) =>
  list.slice(1).map((sample, i) => ({
    time: sample.time,
    value: ((sample[counter] - list[i][counter]) * 1000) / (sample.time - list[i].time),
  }));

/** @type {(list: Sample[], counter: "acknowledged" | "failed") => string} */
function currentRate(list, counter) {
  const last = rates(list, counter).at(-1);
  return last ? perSecond(last.value) : "…";
}

/** @param {Sample[]} list */
const spanOf = (list) => Math.max(SHORTEST_SPAN, (list.at(-1)?.time ?? 0) - (list[0]?.time ?? 0));

/**
 * chart draws lines on one scale, which begins at 0. The latest time is at the right.
 * @param {string} name
 * @param {Sample[]} list
 * @param {Record<string, Point[]>} lines maps a tone to its line
 * @param {(value: number) => string} format
 */
function chart(name, list, lines, format) {
  const [end, span] = [list.at(-1)?.time ?? 0, spanOf(list)];
  const peak = Math.max(0, ...Object.values(lines).flatMap((points) => points.map(({ value }) => value)));
  const x = (/** @type {Point} */ { time }) => (100 - ((end - time) * 100) / span).toFixed(1);
  const y = (/** @type {Point} */ { value }) => (100 - (value * 92) / (peak || 1)).toFixed(1);
  const draw = (/** @type {[string, Point[]]} */ [tone, points]) => {
    if (!points.some(({ value }) => value > 0)) return null;
    const line = points.map((point) => `${x(point)},${y(point)}`).join(" ");
    return svg(
      "g",
      { "data-key": tone, "data-tone": tone },
      svg("polygon", { points: `${x(points[0])},100 ${line} 100,100` }),
      svg("polyline", { points: `${line} ${line.split(" ").at(-1)}` }), // a single point becomes a dot
    );
  };
  const caption = `last ${duration(span)}, at most ${format(peak)}`;
  const picture = svg(
    "svg",
    { class: "chart", viewBox: "0 0 100 100", preserveAspectRatio: "none", role: "img" },
    svg("title", {}, `${name}: ${caption}`),
    Object.entries(lines).map(draw),
  );
  return { picture, caption };
}

/** @param {Sample[]} list */
const lagChart = (list) => chart("Lag", list, { accent: list.map(({ time, lag }) => ({ time, value: lag })) }, number);

/** @param {Sample[]} list */
const rateChart = (list) => chart("Rate", list, { good: rates(list, "acknowledged"), bad: rates(list, "failed") }, perSecond);
