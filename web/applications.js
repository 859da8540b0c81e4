// Table of the inventory's applications. Each cell has one line for each instance.
import { element, link, statusIcon } from './elements.js';
import { byStatus, cellOf, rowOf, addSortableHeaders, Table } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { ApplicationView, InstanceView } from '../src/views/web/events.js' */

/** With more applications than this, a wide overview lists them in two columns. */
const MAX_SINGLE_COLUMN = 8;
const RESOURCES = /** @type {const} */ (['cpu', 'memoryBytes', 'diskBytes']);

/**
 * @param {ApplicationView} application
 * @param {(typeof RESOURCES)[number]} resource
 */
const totalOf = ({ instances }, resource) => instances.reduce((total, instance) => total + (instance[resource] ?? 0), 0);

export class Applications {
  #container;
  #words;
  #format;
  /** @type {Table<ApplicationView>} */
  #table;
  #current = true;

  /**
   * @param {HTMLElement} container the empty table
   * @param {Words} words
   * @param {Format} format
   * @param {() => void} rerender renders the table after the sort order changes
   */
  constructor(container, words, format, rerender) {
    this.#container = container;
    this.#words = words;
    this.#format = format;
    const [head, secondHead, body] = [element('tr', ''), element('tr', 'second'), element('tbody', '')];
    container.append(element('thead', '', head, secondHead), body);
    this.#table = new Table(body, {
      make: (name) => rowOf(name, '', ['state', 'place', 'number', 'number', 'number', 'remark']),
      fill: (row, application) => {
        this.#fill(row, application);
      },
      weight: byStatus,
    });
    /** @type {Parameters<typeof addSortableHeaders<ApplicationView>>[1]} */
    const columns = [
      { title: words.application, className: 'name', by: (name) => name },
      { title: words.instanceState, className: '', by: (_, application) => -byStatus(application) },
      { title: words.host, className: '', by: (_, { instances }) => instances[0]?.host ?? '' },
      ...RESOURCES.map((resource) => ({
        title: words.resources[resource],
        className: 'number',
        by: (/** @type {string} */ _, /** @type {ApplicationView} */ application) => totalOf(application, resource),
      })),
    ];
    addSortableHeaders(
      head,
      columns,
      (compare) => {
        this.#table.sort(compare);
        rerender();
      },
      words.order,
    );
    secondHead.setAttribute('aria-hidden', 'true');
    secondHead.append(...columns.map(({ title, className }) => element('th', className, title)));
  }

  /**
   * @param {Readonly<Record<string, ApplicationView>>} rows
   * @param {boolean} current false if the data is stale, so that no instance is known to be running
   * @returns {string} how many have a problem
   */
  show(rows, current) {
    const all = Object.values(rows);
    this.#current = current;
    this.#container.classList.toggle('many', all.length > MAX_SINGLE_COLUMN);
    this.#table.show(rows);
    return current ? this.#words.tally(all.length, all.filter(({ status }) => status !== 'ok').length) : '';
  }

  /**
   * @param {HTMLTableRowElement} row
   * @param {ApplicationView} application
   */
  #fill(row, application) {
    const { status, instances } = application;
    const format = this.#format;
    row.dataset['status'] = status;
    const figure = (/** @type {number | undefined} */ value, /** @type {(value: number) => string} */ text) =>
      element('div', '', value === undefined ? '–' : text(value));
    const cells = [
      instances.map((instance) => this.#state(instance)),
      instances.map(({ host }) => titled(element('div', '', host))),
      instances.map(({ cpu }) => figure(cpu, (cores) => format.percent(cores))),
      instances.map(({ memoryBytes }) => figure(memoryBytes, (bytes) => format.shortBytes(bytes))),
      instances.map(({ diskBytes }) => figure(diskBytes, (bytes) => format.shortBytes(bytes))),
      this.#remarks(application),
    ];
    for (const [i, lines] of cells.entries()) {
      const cell = cellOf(row, i + 1);
      // An unchanged cell keeps its selection and focus.
      if (lines.length !== cell.children.length || lines.some((line, at) => !line.isEqualNode(cell.children[at] ?? null)))
        cell.replaceChildren(...lines);
    }
  }

  /** @param {InstanceView} instance */
  #state(instance) {
    const words = this.#words;
    const { status, state } = this.#current || instance.status !== 'ok' ? instance : UNKNOWN;
    const isIdle = status === 'ok' && state !== 'running';
    const sign = isIdle ? element('span', 'sign idle') : statusIcon(status, words.word[status]);
    const line = element('div', '', sign, words.services[state] ?? state);
    line.dataset['status'] = status;
    return titled(line);
  }

  /** @param {ApplicationView} application */
  #remarks({ message, recordsPerSecond, batchMs, lag, webUrl }) {
    const [words, format] = [this.#words, this.#format];
    const progress = [
      ...(recordsPerSecond === undefined ? [] : [`${words.recordsPerSecond} ${format.rate(recordsPerSecond)}`]),
      ...(batchMs === undefined ? [] : [`${words.batchSeconds} ${format.number(batchMs / 1000, 1)}`]),
      ...(lag === undefined ? [] : [`${words.waiting} ${format.number(lag)}`]),
      ...(webUrl === undefined ? [] : [link(webUrl, 'Spark UI')]),
    ];
    const remark = titled(element('div', '', message));
    remark.lang = 'en';
    return [
      ...(message === '' ? [] : [remark]),
      ...(progress.length === 0 ? [] : [element('div', 'progress', ...progress.flatMap((part, i) => (i === 0 ? [part] : [' · ', part])))]),
    ];
  }
}

const UNKNOWN = /** @type {const} */ ({ status: 'unknown', state: 'unknown' });

/**
 * For a line that may be cut off.
 * @param {HTMLElement} line
 */
function titled(line) {
  line.title = line.lastChild?.textContent ?? '';
  return line;
}
