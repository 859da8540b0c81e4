// Table of services, with one row per host and one column per component.
import { element, setText, statusIcon } from './elements.js';
import { byStatus, cellOf, rowOf, Table } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { HostView, HostsView, ServiceView } from '../src/views/web/events.js' */

/** @type {ServiceView} */
const UNKNOWN = { status: 'unknown', state: 'unknown' };

export class Hosts {
  #head;
  #words;
  #format;
  /** @type {Table<HostView>} */
  #table;
  /** @type {readonly string[]} */
  #components = [];
  #hasApplications = false;
  #current = true;

  /**
   * @param {HTMLElement} table
   * @param {Words} words
   * @param {Format} format
   */
  constructor(table, words, format) {
    this.#words = words;
    this.#format = format;
    this.#head = element('tr', '');
    const body = element('tbody', '');
    table.append(element('thead', '', this.#head), body);
    this.#table = new Table(body, {
      make: (name) => rowOf(name, 'host', [...this.#components.map(() => 'service'), ...(this.#hasApplications ? ['count'] : []), 'disk']),
      fill: (row, host) => {
        this.#fill(row, host);
      },
      weight: byStatus,
    });
  }

  /**
   * @param {HostsView} hosts
   * @param {number} maxRows
   * @param {boolean} current false if the data is stale, so that no service is known to be running
   */
  show({ components, rows }, maxRows, current) {
    this.#current = current;
    const hasApplications = Object.values(rows).some(({ applications }) => applications > 0);
    if (components.join() !== this.#components.join() || hasApplications !== this.#hasApplications) {
      [this.#components, this.#hasApplications] = [components, hasApplications];
      const titles = [this.#words.host, ...components, ...(hasApplications ? [this.#words.applications] : []), this.#words.disk];
      this.#head.replaceChildren(
        ...titles.map((title) => {
          const head = element('th', '', title);
          head.scope = 'col';
          return head;
        }),
      );
      this.#table.show({});
    }
    return this.#table.show(rows, maxRows);
  }

  /**
   * @param {HTMLTableRowElement} row
   * @param {HostView} host
   */
  #fill(row, { status, services, applications, disks, fullAt }) {
    row.dataset['status'] = status;
    for (const [i, component] of this.#components.entries()) {
      const cell = cellOf(row, i + 1);
      const reported = services[component];
      const service = this.#current || reported?.status !== 'ok' ? reported : UNKNOWN;
      const key = service === undefined ? '' : `${service.status} ${service.state} ${service.version ?? ''}`;
      if (cell.dataset['shows'] === key) continue;
      cell.dataset['shows'] = key;
      cell.dataset['label'] = component;
      if (service === undefined) {
        cell.replaceChildren();
        continue;
      }
      const isRunning = service.state === 'running';
      const isHealthy = service.status === 'ok' && isRunning;
      // For an unhealthy service, "running" would be misleading, so show its status instead.
      const label = isRunning && !isHealthy ? this.#words.word[service.status] : (this.#words.services[service.state] ?? service.state);
      cell.replaceChildren(
        statusIcon(service.status, isHealthy ? label : this.#words.word[service.status]),
        ...(isHealthy ? [] : [' ', label]),
        ...(service.version === undefined ? [] : [' ', element('span', 'version', service.version)]),
      );
    }
    if (this.#hasApplications) {
      const count = cellOf(row, this.#components.length + 1);
      count.dataset['label'] = this.#words.applications;
      setText(count, applications === 0 ? '' : String(applications));
    }
    const disk = cellOf(row, row.cells.length - 1);
    disk.dataset['label'] = this.#words.disk;
    const used = Object.values(disks).map(({ bytes, freeBytes }) => 1 - freeBytes / Math.max(1, bytes));
    const full = fullAt === undefined ? '' : `, ${this.#words.full(this.#format.date(fullAt))}`;
    setText(disk, used.length === 0 ? '–' : `${this.#format.percent(Math.max(...used))}${full}`);
  }
}
