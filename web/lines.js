// Time series chart, drawn with uPlot. A canvas is not accessible, so it comes with a caption and a table.
import { element } from './elements.js';
import { Palette, COLOURS } from './palette.js';
import { alignSeries, spreadLabels } from './points.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { TimeSeriesByName } from '../src/views/web/events.js' */

const HEIGHT = 220;
/** Minimum width of the series labels on the right, in px. */
const LABEL_WIDTH = 120;
/** Allowed tick intervals in seconds. Whole minutes only, because the axis shows no seconds. */
const TICKS = [1, 2, 5, 10, 15, 30, 60, 120, 360, 720].map((minutes) => 60 * minutes);
const dark = window.matchMedia('(prefers-color-scheme: dark)');

export class Lines {
  #figure;
  #words;
  #format;
  #palette = new Palette();
  /** @type {uPlot | null} */
  #plot = null;
  /** @type {readonly string[]} */
  #names = [];
  #labelOf = (/** @type {string} */ name) => name;
  #caption = element('figcaption', 'faint');
  #canvas = element('div', 'canvas');
  #rows = element('tbody', '');

  /**
   * @param {HTMLElement} figure
   * @param {{ title: string, words: Words, format: Format }} shape
   */
  constructor(figure, { title, words, format }) {
    this.#figure = figure;
    this.#words = words;
    this.#format = format;
    const head = ['', words.now, words.lowest, words.highest].map((text) => element('th', '', text));
    const values = element('table', '', element('thead', '', element('tr', '', ...head)), this.#rows);
    this.#canvas.setAttribute('role', 'img');
    this.#canvas.setAttribute('aria-label', title);
    figure.append(
      element('figcaption', 'title', title),
      this.#canvas,
      this.#caption,
      element('details', '', element('summary', '', words.table), values),
    );
    dark.addEventListener('change', () => this.#plot?.redraw());
    new ResizeObserver(() => {
      const width = this.#canvas.clientWidth;
      // The width is 0 while the section is hidden.
      if (width > 0) this.#plot?.setSize({ width, height: HEIGHT });
    }).observe(this.#canvas);
  }

  /**
   * @param {TimeSeriesByName} lines
   * @param {readonly string[]} wanted names of the series to draw, at most one per colour
   * @param {(name: string) => string} [labelOf]
   * @returns {ReadonlyMap<string, number>} the colour index of each series
   */
  show(lines, wanted, labelOf = this.#labelOf) {
    this.#labelOf = labelOf;
    const names = wanted.slice(0, COLOURS).filter((name) => Object.keys(lines[name] ?? {}).length > 0);
    const colours = this.#palette.assign(names);
    const data = alignSeries(names.map((name) => lines[name] ?? {}));
    this.#caption.textContent = names.length === 0 ? this.#words.noPoints : '';
    this.#canvas.hidden = names.length === 0;
    if (names.join('\n') !== this.#names.join('\n') || this.#plot === null) {
      this.#names = names;
      this.#plot?.destroy();
      this.#plot = names.length === 0 || this.#canvas.clientWidth === 0 ? null : this.#made(names, colours, data);
    } else this.#plot.setData(data);
    this.#rows.replaceChildren(...names.map((name, i) => this.#row(name, data[i + 1] ?? [])));
    return colours;
  }

  /**
   * @param {string} name
   * @param {ArrayLike<number | null | undefined>} values
   */
  #row(name, values) {
    const known = Array.from(values).filter((value) => typeof value === 'number');
    const numbers = known.length === 0 ? [] : [known.at(-1) ?? 0, Math.min(...known), Math.max(...known)];
    const head = element('th', 'name', element('bdi', '', this.#labelOf(name)));
    head.scope = 'row';
    return element('tr', '', head, ...numbers.map((value) => element('td', 'number', this.#format.number(value, 1))));
  }

  /**
   * @param {readonly string[]} names
   * @param {ReadonlyMap<string, number>} colours
   * @param {uPlot.AlignedData} data
   */
  #made(names, colours, data) {
    // A canvas cannot use CSS variables directly.
    const colour = (/** @type {string} */ variable) => getComputedStyle(this.#figure).getPropertyValue(variable);
    const font = `12px ${getComputedStyle(this.#figure).fontFamily}`;
    const strokeOf = (/** @type {string} */ name) => colour(`--series-${colours.get(name) ?? 0}`);
    /** @type {uPlot.Axis} */
    const axis = { font, stroke: () => colour('--faint'), grid: { stroke: () => colour('--line'), width: 1 }, ticks: { show: false } };
    /** @type {uPlot.Options} */
    const options = {
      width: this.#canvas.clientWidth,
      height: HEIGHT,
      padding: [8, ({ width }) => Math.max(LABEL_WIDTH, Math.round(width / 5)), 0, 0],
      legend: { show: false },
      cursor: { show: false },
      scales: { y: { range: (_, least, most) => [Math.min(0, least), most > 0 ? most * 1.05 : 1] } },
      axes: [
        { ...axis, grid: { show: false }, incrs: TICKS, values: (_, times) => times.map((at) => this.#format.time(at * 1000, at * 1000)) },
        { ...axis, size: 44, values: (_, values) => values.map((value) => this.#format.short(value)) },
      ],
      series: [
        {},
        ...names.map((name) => ({ label: name, width: 2, stroke: () => strokeOf(name), points: { show: false, filter: isolatedPoints } })),
      ],
      hooks: {
        draw: [
          (plot) => {
            drawLabels(
              plot,
              names.map((name) => ({ text: this.#labelOf(name), colour: strokeOf(name) })),
              font,
            );
          },
        ],
      },
    };
    return new uPlot(options, data, this.#canvas);
  }
}

/**
 * A value between two gaps has no line, so it is drawn as a point.
 * @param {uPlot} plot
 * @param {number} series
 */
function isolatedPoints({ data }, series) {
  const isKnown = Array.from(data[series] ?? []).map((value) => typeof value === 'number');
  return isKnown.flatMap((known, i) => (known && isKnown[i - 1] !== true && isKnown[i + 1] !== true ? [i] : []));
}

/**
 * Draws the name of each series at the end of its line.
 * @param {uPlot} plot
 * @param {readonly { text: string, colour: string }[]} labels
 * @param {string} font
 */
function drawLabels(plot, labels, font) {
  const { ctx, bbox, data } = plot;
  const ratio = window.devicePixelRatio;
  const ends = labels.flatMap((label, i) => {
    const value = Array.from(data[i + 1] ?? []).findLast((one) => typeof one === 'number');
    return value === undefined ? [] : [{ ...label, y: plot.valToPos(value, 'y', true) }];
  });
  const places = spreadLabels(
    ends.map(({ y }) => y),
    15 * ratio,
    bbox.top + 6 * ratio,
    bbox.top + bbox.height,
  );
  ctx.save();
  ctx.font = font.replace('12px', `600 ${12 * ratio}px`);
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  for (const [i, { text, colour, y }] of ends.entries()) {
    ctx.fillStyle = colour;
    ctx.fillText(
      truncateToWidth(ctx, text, ctx.canvas.width - bbox.left - bbox.width - 10 * ratio),
      bbox.left + bbox.width + 8 * ratio,
      places[i] ?? y,
    );
  }
  ctx.restore();
}

/**
 * @param {CanvasRenderingContext2D} ctx
 * @param {string} name
 * @param {number} width
 */
function truncateToWidth(ctx, name, width) {
  if (ctx.measureText(name).width <= width) return name;
  // A cut within a character would break an emoji or a joined letter.
  const characters = [...new Intl.Segmenter().segment(name)].slice(0, 60).map(({ segment }) => segment);
  while (characters.length > 1 && ctx.measureText(`${characters.join('')}…`).width > width) characters.pop();
  return `${characters.join('')}…`;
}
