// Table of the inventory's applications and their progress.
import { element, setText } from './elements.js';
import { byStatus, cellOf, labelCells, markRow, rowOf, addSortableHeaders, Table } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { ApplicationView } from '../src/views/web/events.js' */

/**
 * @param {HTMLElement} container the empty table
 * @param {Words} words
 * @param {Format} format
 * @param {() => void} rerender renders the table after the sort order changes
 * @returns {Table<ApplicationView>}
 */
export function applicationsTable(container, words, format, rerender) {
  const head = element('tr', '');
  const body = element('tbody', '');
  container.append(element('thead', '', head), body);
  /** @type {Table<ApplicationView>} */
  const table = new Table(body, {
    make: (name) => {
      const row = labelCells(rowOf(name, '', ['number', 'number', 'number', 'wide', 'wide']), head);
      cellOf(row, 4).append(element('a', ''));
      cellOf(row, 5).lang = 'en';
      return row;
    },
    fill: (row, { status, recordsPerSecond, batchMs, lag, host, webUrl, message }) => {
      markRow(row, status, words.word[status]);
      setText(cellOf(row, 1), recordsPerSecond === undefined ? '–' : format.rate(recordsPerSecond));
      setText(cellOf(row, 2), batchMs === undefined ? '–' : format.number(batchMs / 1000, 1));
      setText(cellOf(row, 3), lag === undefined ? '–' : format.number(lag));
      setText(cellOf(row, 5), message);
      for (const link of cellOf(row, 4).querySelectorAll('a')) {
        setText(link, webUrl?.replace('http://', '') ?? host);
        if (webUrl === undefined) link.removeAttribute('href');
        else link.href = webUrl;
      }
    },
    weight: byStatus,
  });
  addSortableHeaders(
    head,
    [
      { title: words.application, className: '', by: (name) => name },
      { title: words.recordsPerSecond, className: 'number', by: (_, { recordsPerSecond = -1 }) => recordsPerSecond },
      { title: words.batchSeconds, className: 'number', by: (_, { batchMs = -1 }) => batchMs },
      { title: words.waiting, className: 'number', by: (_, { lag = -1 }) => lag },
      { title: words.host, className: 'wide', by: (_, { host }) => host },
      { title: words.finding, className: 'wide', by: (_, { message }) => message },
    ],
    (/** @type {Parameters<Table<ApplicationView>['sort']>[0]} */ compare) => {
      table.sort(compare);
      rerender();
    },
    words.order,
  );
  return table;
}
