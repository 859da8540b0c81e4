// The page of one topic or consumer group. Its details are requested again after each poll of its section.
import { byId, element, setText, statusIcon } from './elements.js';
import { groupFigures, groupParts } from './group-details.js';
import { topicFigures, topicParts } from './topic-details.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { DetailsView } from '../src/views/web/detail-types.js' */
/** @import { DashboardState } from '../src/views/web/events.js' */

const REQUEST_TIMEOUT_MS = 10_000;

export class Details {
  #words;
  #format;
  /** The open row, and the poll whose details were last requested. */
  #row = '';
  #requested = '';
  /** @type {DetailsView | null} */
  #details = null;
  #rendered = '';

  /**
   * @param {Words} words
   * @param {Format} format
   */
  constructor(words, format) {
    this.#words = words;
    this.#format = format;
  }

  /**
   * @param {DashboardState} state
   * @param {{ section: 'topics' | 'groups', name: string }} route
   * @param {boolean} current false if the health status is stale
   * @param {() => void} rerender called when details have arrived
   */
  show(state, { section, name }, current, rerender) {
    const [words, format] = [this.#words, this.#format];
    const { seen, at, failure } = state[section] ?? {};
    if (this.#row !== `${section}/${name}`) [this.#row, this.#details] = [`${section}/${name}`, null];
    const wanted = `${at} ${this.#row}`;
    if (wanted !== this.#requested && at !== undefined) void this.#request(wanted, new URLSearchParams({ section, name }), rerender);
    const topic = section === 'topics' ? rowNamed(state.topics?.seen?.rows, name) : undefined;
    const group = section === 'groups' ? rowNamed(state.groups?.seen?.rows, name) : undefined;
    const status = (topic ?? group)?.status;
    byId('details').dataset['old'] = String(!current || failure !== undefined);
    setText(byId('details-trouble'), failure ?? (seen !== undefined && status === undefined ? words.gone[section] : ''));
    const details = status === undefined ? null : this.#details;
    const key = JSON.stringify([this.#row, topic, group, details]);
    if (key === this.#rendered) return;
    this.#rendered = key;
    const sign = status === undefined || status === 'ok' ? [] : ['\u00a0', statusIcon(status, words.word[status])];
    byId('details-title').replaceChildren(element('bdi', '', name), ...sign);
    setText(byId('details-message'), group?.message ?? '');
    const figures = [...(topic ? topicFigures(topic, details, words, format) : []), ...(group ? groupFigures(group, words, format) : [])];
    byId('details-figures').replaceChildren(
      ...figures.map(([label, value]) => element('div', '', element('dt', '', label), element('dd', '', value))),
    );
    byId('details-notes').replaceChildren(...(details?.notes ?? []).map((note) => element('p', 'faint', note)));
    this.#showParts(details, state);
  }

  /**
   * @param {DetailsView | null} details
   * @param {DashboardState} state
   */
  #showParts(details, state) {
    const box = byId('details-parts');
    const wasOpen = box.querySelector('details')?.open === true;
    if (details === null) box.replaceChildren();
    else if (details.kind === 'group') box.replaceChildren(...groupParts(details, this.#words, this.#format));
    else box.replaceChildren(...topicParts(details, state.groups?.seen?.rows ?? {}, this.#words, this.#format));
    for (const fold of box.querySelectorAll('details')) fold.open = wasOpen;
  }

  /**
   * @param {string} wanted
   * @param {URLSearchParams} query
   * @param {() => void} rerender
   */
  async #request(wanted, query, rerender) {
    this.#requested = wanted;
    try {
      const response = await fetch(`/details?${query.toString()}`, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
      /** @type {unknown} */
      const details = await response.json();
      if (this.#requested !== wanted) return;
      this.#details = /** @type {DetailsView | null} */ (details);
      rerender();
    } catch {
      // The header reports a lost connection, and the next poll brings another request. Until then, show no older details.
      if (this.#requested === wanted) this.#details = null;
    }
  }
}

/**
 * @template T
 * @param {Readonly<Record<string, T>> | undefined} rows
 * @param {string} name
 */
const rowNamed = (rows, name) => (rows !== undefined && Object.hasOwn(rows, name) ? rows[name] : undefined);
