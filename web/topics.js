// Table of topics: write rate, size and replication status.
import { hashOf } from './address.js';
import { element, setText } from './elements.js';
import { byStatus, cellOf, labelCells, markRow, rowOf, addSortableHeaders, Table } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { TopicView } from '../src/views/web/events.js' */

/** Sort weight above every status, so that user topics come first even if internal topics have findings. */
const INTERNAL_WEIGHT = 10;

export class Topics {
  #words;
  #format;
  /** @type {Table<TopicView>} */
  #table;

  /**
   * @param {HTMLElement} table
   * @param {Words} words
   * @param {Format} format
   * @param {() => void} rerender renders the table after the sort order changes
   */
  constructor(table, words, format, rerender) {
    this.#words = words;
    this.#format = format;
    const head = element('tr', '');
    const body = element('tbody', '');
    table.append(element('thead', '', head), body);
    this.#table = new Table(body, {
      make: (name) =>
        labelCells(
          rowOf(name, '', ['number', 'number wide', 'number', 'number wide', 'number wide', 'number wide'], hashOf('topics', name)),
          head,
        ),
      fill: (row, topic) => {
        this.#fill(row, topic);
      },
      weight: (topic) => (topic.internal === true ? INTERNAL_WEIGHT : 0) + byStatus(topic),
      order: (a, b) => (b.perSecond ?? 0) - (a.perSecond ?? 0) || (b.bytes ?? 0) - (a.bytes ?? 0),
    });
    addSortableHeaders(
      head,
      [
        { title: words.topic, className: '', by: (name) => name },
        { title: words.perSecond, className: 'number', by: (_, { perSecond = -1 }) => perSecond },
        { title: words.recordsHeld, className: 'number wide', by: (_, { records = -1 }) => records },
        { title: words.size, className: 'number', by: (_, { bytes = -1 }) => bytes },
        { title: words.growth, className: 'number wide', by: (_, { growth = 0 }) => growth },
        { title: words.partitions, className: 'number wide', by: (_, { partitions }) => partitions },
        { title: words.copies, className: 'number wide', by: (_, { copies }) => copies },
      ],
      (/** @type {Parameters<Table<TopicView>['sort']>[0]} */ compare) => {
        this.#table.sort(compare);
        rerender();
      },
      words.order,
    );
  }

  /**
   * @param {Readonly<Record<string, TopicView>>} rows
   * @param {number} maxRows
   */
  show(rows, maxRows) {
    return this.#table.show(rows, maxRows);
  }

  /**
   * @param {HTMLTableRowElement} row
   * @param {TopicView} topic
   */
  #fill(row, topic) {
    markRow(row, topic.status, this.#words.word[topic.status]);
    const { perSecond, records, bytes, growth, partitions, copies } = topicTexts(topic, this.#format);
    for (const [i, text] of [perSecond, records, bytes, growth, partitions, copies].entries()) setText(cellOf(row, i + 1), text);
  }
}

const BOUNDS = { 'at least': '≥ ', 'at most': '≤ ', exact: '' };

/**
 * @param {TopicView} topic
 * @param {Format} format
 */
export const topicTexts = ({ partitions, copies, perSecond, records, recordsBound, bytes, bytesBound, growth }, format) => ({
  perSecond: perSecond === undefined ? '–' : format.rate(perSecond),
  records: BOUNDS[recordsBound ?? 'exact'] + format.count(records),
  bytes: bytes === undefined ? '–' : BOUNDS[bytesBound ?? 'exact'] + format.bytes(bytes),
  growth: growth === undefined ? '–' : growth === 0 ? '0' : `${growth < 0 ? '−' : '+'}${format.bytes(Math.abs(growth))}`,
  partitions: String(partitions),
  copies: String(copies),
});
