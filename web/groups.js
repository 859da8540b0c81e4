// Table of consumer groups and their lag.
import { hashOf } from './address.js';
import { element, setText } from './elements.js';
import { byStatus, cellOf, labelCells, markRow, rowOf, addSortableHeaders, Table } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { GroupView } from '../src/views/web/events.js' */

export class Groups {
  #words;
  #format;
  /** @type {Table<GroupView>} */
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
      make: (name) => {
        const row = labelCells(rowOf(name, '', ['number', 'number', 'number wide', 'wide'], hashOf('groups', name)), head);
        cellOf(row, 4).lang = 'en';
        return row;
      },
      fill: (row, group) => {
        this.#fill(row, group);
      },
      weight: byStatus,
      order: (a, b) => (b.lag ?? 0) - (a.lag ?? 0),
    });
    addSortableHeaders(
      head,
      [
        { title: words.group, className: '', by: (name) => name },
        { title: words.behind, className: 'number', by: (_, { behindMs = -1 }) => behindMs },
        { title: words.waiting, className: 'number', by: (_, { lag = -1 }) => lag },
        { title: words.members, className: 'number wide', by: (_, { members = -1 }) => members },
        { title: words.finding, className: 'wide', by: (_, { message }) => message },
      ],
      (/** @type {Parameters<Table<GroupView>['sort']>[0]} */ compare) => {
        this.#table.sort(compare);
        rerender();
      },
      words.order,
    );
  }

  /**
   * @param {Readonly<Record<string, GroupView>>} rows
   * @param {number} maxRows
   */
  show(rows, maxRows) {
    return this.#table.show(rows, maxRows);
  }

  /**
   * @param {HTMLTableRowElement} row
   * @param {GroupView} group
   */
  #fill(row, group) {
    markRow(row, group.status, this.#words.word[group.status]);
    const { behind, lag, members } = groupTexts(group, this.#format);
    for (const [i, text] of [behind, lag, members, group.message].entries()) setText(cellOf(row, i + 1), text);
  }
}

/**
 * @param {GroupView} group
 * @param {Format} format
 */
export const groupTexts = ({ members, lag, atLeast, behindMs }, format) => ({
  behind: behindMs === undefined ? '–' : behindMs === 0 ? '0' : format.span(behindMs),
  lag: `${atLeast === true && lag !== undefined ? '≥ ' : ''}${format.count(lag)}`,
  members: format.count(members),
});
