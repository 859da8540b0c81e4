// Table of Kafka Connect connectors and their progress.
import { element, setText } from './elements.js';
import { byStatus, cellOf, labelCells, markRow, rowOf, addSortableHeaders, Table } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { ConnectorView } from '../src/views/web/events.js' */

/**
 * @param {HTMLElement} container the empty table
 * @param {Words} words
 * @param {Format} format
 * @param {() => void} rerender renders the table after the sort order changes
 * @returns {Table<ConnectorView>}
 */
export function connectorsTable(container, words, format, rerender) {
  const head = element('tr', '');
  const body = element('tbody', '');
  container.append(element('thead', '', head), body);
  /** @type {Table<ConnectorView>} */
  const table = new Table(body, {
    make: (name) => {
      const row = labelCells(rowOf(name, '', ['number', 'number', 'number', 'number', 'number', 'wide', 'wide']), head);
      cellOf(row, 7).lang = 'en';
      return row;
    },
    fill: (row, { status, running, tasks, records, lag, dropped, deadLettered, workers, message }) => {
      markRow(row, status, words.word[status]);
      const texts = [
        `${running}/${tasks}`,
        ...[records, lag, dropped, deadLettered].map((value) => format.count(value)),
        workers.join(', '),
        message,
      ];
      for (const [i, text] of texts.entries()) setText(cellOf(row, i + 1), text);
    },
    weight: byStatus,
  });
  addSortableHeaders(
    head,
    [
      { title: words.connector, className: '', by: (name) => name },
      { title: words.tasks, className: 'number', by: (_, { running }) => running },
      { title: words.recordsHeld, className: 'number', by: (_, { records = -1 }) => records },
      { title: words.waiting, className: 'number', by: (_, { lag = -1 }) => lag },
      { title: words.skipped, className: 'number', by: (_, { dropped = -1 }) => dropped },
      { title: words.deadLettered, className: 'number', by: (_, { deadLettered = -1 }) => deadLettered },
      { title: words.workers, className: 'wide', by: (_, { workers }) => workers.join() },
      { title: words.finding, className: 'wide', by: (_, { message }) => message },
    ],
    (/** @type {Parameters<Table<ConnectorView>['sort']>[0]} */ compare) => {
      table.sort(compare);
      rerender();
    },
    words.order,
  );
  return table;
}
