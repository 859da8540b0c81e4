// Hot list section: recent popularity gains next to the daily totals.
import { byId, element, setText } from './elements.js';
import { Lines } from './lines.js';
import { isCurrent } from './state.js';
import { cellOf, plainTable, rowOf, Table } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Now } from './state.js' */
/** @import { Words } from './words.js' */
/** @import { DashboardSectionData, HotListView, TimeSeriesByName, HotListEntryView } from '../src/views/web/events.js' */

const MOVE_MS = 600;
const reducedMotion = window.matchMedia('(prefers-reduced-motion: reduce)');

export class Hot {
  #words;
  #format;
  #lines;
  /** @type {Table<HotListEntryView>} */
  #table;
  /** Largest gain of any page, which scales the bars. */
  #most = 1;
  /** @type {HotListView['leftOut']} */
  #leftOut = [];
  /** @type {ReadonlyMap<string, number>} */
  #colours = new Map();

  /**
   * @param {Words} words
   * @param {Format} format
   */
  constructor(words, format) {
    this.#words = words;
    this.#format = format;
    this.#lines = new Lines(byId('hot-chart'), { title: words.popularity, words, format });
    this.#table = new Table(byId('hot-rows'), {
      make: (name) => {
        const row = rowOf(name, 'page', ['gain', 'total number', 'moved']);
        const texts = element('div', '', element('bdi', ''), element('span', 'views faint'));
        cellOf(row, 0).replaceChildren(element('div', 'entry', element('span', 'rank'), element('span', 'swatch'), texts));
        cellOf(row, 1).append(element('span', 'bar'), element('span', 'value'));
        row.dataset['name'] = name;
        return row;
      },
      fill: (row, page) => {
        this.#fill(row, page);
      },
      weight: ({ rank }) => rank,
    });
  }

  /**
   * @param {{ part: DashboardSectionData<HotListView>, lines: TimeSeriesByName, now: Now, alone: boolean }} shown
   * @param {number} maxRows rows
   */
  show({ part: { seen, at, failure }, lines, now, alone }, maxRows) {
    const words = this.#words;
    // Only a recent read tells anything about the calculator.
    const isRead = failure === undefined && isCurrent(at, now);
    const age = this.#format.span(now.at - (seen?.batchTime ?? now.at));
    byId('hot').dataset['old'] = String(!isRead || seen?.stale === true);
    const warnings = isRead
      ? [...(seen === undefined ? [words.noList] : []), ...(seen?.stale === true ? [words.staleList(age)] : [])]
      : [failure ?? '', seen === undefined ? '' : words.unreadList(age)].filter((text) => text !== '');
    setText(byId('hot-trouble'), warnings.join(' '));
    for (const id of ['hot-table', 'hot-batch', 'hot-chart']) byId(id).hidden = seen === undefined;
    if (seen === undefined) return;
    setText(byId('hot-gain'), words.gain(this.#format.span(seen.gainMs)));
    byId('hot-batch').dataset['time'] = new Date(seen.batchTime).toISOString();
    if (alone) this.#colours = this.#lines.show(lines, topPages(seen), (name) => seen.rows[name]?.title ?? seen.rows[name]?.page ?? '');
    this.#showLeftOut(seen.leftOut);
    this.#most = Math.max(...Object.values(seen.rows).map(({ gain }) => gain), Number.MIN_VALUE);
    const rows = [...byId('hot-rows').children].map((row) => /** @type {const} */ ([row, row.getBoundingClientRect().top]));
    const hidden = this.#table.show(seen.rows, maxRows).length + seen.more;
    for (const [row, top] of rows) animateFrom(row, top);
    const { records, malformed, foreign } = seen;
    const notes = [
      ...(hidden > 0 ? [words.more(hidden)] : []),
      ...(Object.keys(seen.rows).length === 0
        ? [seen.leftOut.length === 0 ? words.noPages : words.emptyList]
        : [words.records(this.#format.number(records))]),
      ...(malformed === 0 ? [] : [words.malformed(this.#format.number(malformed))]),
      ...(foreign === 0 ? [] : [words.foreign(this.#format.number(foreign))]),
    ];
    setText(byId('hot-batch'), notes.join(' · '));
  }

  /** @param {HotListView['leftOut']} pages */
  #showLeftOut(pages) {
    if (pages === this.#leftOut) return;
    this.#leftOut = pages;
    const words = this.#words;
    byId('hot-left-out').hidden = pages.length === 0;
    setText(byId('hot-left-out-title'), words.leftOut(pages.length));
    const rows = pages.map(({ page, reason }) => [element('bdi', '', page), reason]);
    byId('hot-left-out-list').replaceChildren(
      plainTable(
        [
          [words.page, 'text'],
          [words.reason, 'text'],
        ],
        rows,
      ),
    );
  }

  /**
   * @param {HTMLTableRowElement} row
   * @param {HotListEntryView} page
   */
  #fill(row, { page, title, rank, total, gain, atLeast, moved, clicks, visitors }) {
    const partOf = (/** @type {string} */ selector) => {
      const found = row.querySelector(selector);
      if (!(found instanceof HTMLElement)) throw new Error(`a hot list row has no ${selector}`);
      return found;
    };
    row.classList.toggle('titled', title !== undefined);
    setText(partOf('.rank'), String(rank));
    setText(partOf('bdi'), title ?? page);
    partOf('bdi').title = page;
    const counts = [
      this.#words.views(this.#format.number(clicks)),
      ...(visitors === undefined ? [] : [this.#words.visitors(this.#format.number(visitors))]),
      ...(title === undefined ? [] : [page]),
    ];
    setText(partOf('.views'), counts.join(' · '));
    const colour = this.#colours.get(row.dataset['name'] ?? '');
    partOf('.swatch').className = colour === undefined ? 'swatch' : `swatch series-${colour}`;
    partOf('.bar').style.setProperty('--share', String(Math.max(0, gain / this.#most)));
    const gained = this.#format.gain(gain);
    setText(partOf('.value'), atLeast !== true ? gained : gained === '0' ? '–' : `≥ ${gained}`);
    setText(cellOf(row, 2), this.#format.number(total, 1));
    const places = moved === undefined || moved === 'new' ? 0 : moved;
    const cell = cellOf(row, 3);
    cell.dataset['moved'] = places > 0 ? 'up' : places < 0 ? 'down' : '';
    setText(cell, moved === 'new' ? this.#words.fresh : places === 0 ? '' : `${places > 0 ? '▲' : '▼'} ${Math.abs(places)}`);
  }
}

/**
 * Returns the day's top pages, which rarely change.
 * @param {HotListView} hot
 */
const topPages = ({ rows }) =>
  Object.entries(rows)
    .sort(([, a], [, b]) => a.rank - b.rank)
    .slice(0, 5)
    .map(([name]) => name);

/**
 * Animates a row to its new position.
 * @param {Element} row
 * @param {number} top previous position
 */
function animateFrom(row, top) {
  const by = top - row.getBoundingClientRect().top;
  if (by === 0 || reducedMotion.matches || !row.isConnected) return;
  row.animate([{ transform: `translateY(${by}px)` }, { transform: 'none' }], { duration: MOVE_MS, easing: 'ease-out' });
}
