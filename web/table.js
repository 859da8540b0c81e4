// Table that updates its values in place and keeps the row order stable.
import { element, link, statusIcon } from './elements.js';

/**
 * @template T
 * @typedef {object} Shape
 * @property {(name: string) => HTMLTableRowElement} make
 * @property {(row: HTMLTableRowElement, of: T) => void} fill
 * @property {(of: T) => number} weight primary sort key, lowest first
 * @property {(a: T, b: T) => number} [order] tie-breaker, applied when rows first appear; defaults to arrival order
 */

/** @template T */
export class Table {
  #body;
  #shape;
  /** @type {Map<string, HTMLTableRowElement>} */
  #rows = new Map();
  /**
   * Initial position of each row.
   * @type {Map<string, number>}
   */
  #places = new Map();
  /** @type {((a: readonly [string, T], b: readonly [string, T]) => number) | null} */
  #chosen = null;

  /**
   * @param {HTMLElement} body
   * @param {Shape<T>} shape
   */
  constructor(body, shape) {
    this.#body = body;
    this.#shape = shape;
  }

  /**
   * Sets the sort order chosen by the user.
   * @param {((a: readonly [string, T], b: readonly [string, T]) => number) | null} comparator null for the default order
   */
  sort(comparator) {
    this.#chosen = comparator;
    this.#places = new Map();
  }

  /**
   * @param {Readonly<Record<string, T>>} rows
   * @param {number} [maxRows] maximum number of rows to show
   * @returns {readonly T[]} the hidden rows
   */
  show(rows, maxRows = Infinity) {
    const { order = () => 0, weight, make, fill } = this.#shape;
    const entries = Object.entries(rows);
    const fresh = entries.filter(([name]) => !this.#places.has(name)).sort(this.#chosen ?? (([, a], [, b]) => order(a, b)));
    for (const [name] of fresh) this.#places.set(name, this.#places.size);
    const sorted = entries.sort(
      ([a, one], [b, other]) =>
        (this.#chosen === null ? weight(one) - weight(other) : 0) || (this.#places.get(a) ?? 0) - (this.#places.get(b) ?? 0),
    );
    this.#rows = new Map(
      sorted.slice(0, maxRows).map(([name, of]) => {
        const row = this.#rows.get(name) ?? make(name);
        fill(row, of);
        return [name, row];
      }),
    );
    const [before, after] = [[...this.#body.children], [...this.#rows.values()]];
    if (before.length !== after.length || before.some((row, i) => row !== after[i])) this.#body.replaceChildren(...after);
    return sorted.slice(maxRows).map(([, of]) => of);
  }
}

const WEIGHTS = { crit: 0, warn: 1, unknown: 2, ok: 3 };

/**
 * Worst first.
 * @template {{ readonly status: keyof typeof WEIGHTS }} T
 * @param {T} row
 */
export const byStatus = ({ status }) => WEIGHTS[status];

/**
 * Sets the row's status and adds an icon unless it is ok.
 * @param {HTMLTableRowElement} row
 * @param {keyof typeof WEIGHTS} status
 * @param {string} word translated status
 */
export function markRow(row, status, word) {
  if (row.dataset['status'] === status) return;
  row.dataset['status'] = status;
  row.querySelector('th .sign')?.remove();
  if (status !== 'ok') cellOf(row, 0).append('\u00a0', statusIcon(status, word));
}

/**
 * Returns a cell that must exist.
 * @param {HTMLTableRowElement} row
 * @param {number} at
 * @returns {HTMLElement}
 */
export function cellOf(row, at) {
  const found = row.cells[at];
  if (found === undefined) throw new Error(`the row has no cell ${at}`);
  return found;
}

/**
 * @param {string} name
 * @param {string} className
 * @param {readonly string[]} cells class names of the cells after the name
 * @param {string} [href] where the name leads
 */
export function rowOf(name, className, cells, href) {
  const title = element('bdi', '', name);
  title.title = name;
  const head = element('th', 'name', href === undefined ? title : link(href, title));
  head.scope = 'row';
  return element('tr', className, head, ...cells.map((cell) => element('td', cell)));
}

/**
 * Labels each cell with its column title, for screens that are too narrow for columns.
 * @param {HTMLTableRowElement} row
 * @param {HTMLTableRowElement} head
 */
export function labelCells(row, head) {
  for (const [i, cell] of [...row.cells].entries()) cell.dataset['label'] = head.cells[i]?.textContent ?? '';
  return row;
}

/**
 * Builds sortable column headers. On a phone they appear above the rows, after `label`.
 * @template T
 * @param {HTMLElement} head the header row
 * @param {readonly { readonly title: string, readonly className: string, readonly by: (name: string, of: T) => string | number }[]} columns
 * @param {(compare: (a: readonly [string, T], b: readonly [string, T]) => number) => void} sort
 * @param {string} label
 */
export function addSortableHeaders(head, columns, sort, label) {
  head.dataset['label'] = label;
  for (const { title, className, by } of columns) {
    const button = element('button', '', title);
    button.type = 'button';
    const cell = element('th', className, button);
    cell.scope = 'col';
    button.addEventListener('click', () => {
      const ascending = cell.getAttribute('aria-sort') === 'descending';
      for (const other of head.children) other.removeAttribute('aria-sort');
      cell.setAttribute('aria-sort', ascending ? 'ascending' : 'descending');
      sort(([a, one], [b, other]) => {
        const [left, right] = [by(a, one), by(b, other)];
        const compared = typeof left === 'string' ? left.localeCompare(String(right)) : left - Number(right);
        return ascending ? compared : -compared;
      });
    });
    head.append(cell);
  }
}

/**
 * Builds a table that is replaced whole when its values change.
 * @param {readonly (readonly [title: string, className: string])[]} columns
 * @param {readonly (readonly (string | Node)[])[]} rows
 */
export function plainTable(columns, rows) {
  const titles = columns.map(([title, className]) => Object.assign(element('th', className, title), { scope: 'col' }));
  const body = rows.map((cells) => element('tr', '', ...cells.map((cell, i) => element('td', columns[i]?.[1] ?? '', cell))));
  return element('table', '', element('thead', '', element('tr', '', ...titles)), element('tbody', '', ...body));
}

/**
 * @param {string} title
 * @param {...Node} content
 */
export const titledPart = (title, ...content) => element('section', '', element('h3', '', title), ...content);
