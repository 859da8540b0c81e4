// Health section: a summary sentence, then each fault with its remedy. Stale results are shown as unknown.
import { hashOf } from './address.js';
import { commandBox, commandText } from './command.js';
import { byId, element, link, setText, statusIcon } from './elements.js';

/** @import { Place } from './address.js' */
/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { DashboardSectionData, FindingGroupView, FindingView, HealthView } from '../src/views/web/events.js' */

/**
 * @typedef {object} Now
 * @property {boolean} connected
 * @property {number} at server time
 * @property {number} staleMs
 */

/**
 * Whether a result from the given time is still fresh.
 * @param {number | undefined} at
 * @param {Now} now
 */
export const isCurrent = (at, now) => now.connected && now.at - (at ?? now.at) <= now.staleMs;

/** Further faults are folded away, so that the sections below stay in reach. */
const OPEN_FAULTS = 3;

export class State {
  #words;
  #format;
  /** @type {HealthView | undefined} */
  #listed;
  #route = '';
  /**
   * Keyed by content, so that unchanged items are reused and stay expanded.
   * @type {Map<string, HTMLElement>}
   */
  #items = new Map();

  /**
   * @param {Words} words
   * @param {Format} format
   */
  constructor(words, format) {
    this.#words = words;
    this.#format = format;
  }

  /**
   * @param {DashboardSectionData<HealthView>} part
   * @param {Now} now
   * @param {Place} route
   * @param {number} loadedAt of the inventory. The findings and remedies for an earlier version may be wrong, and are not shown
   */
  show({ seen: last, at, failure }, now, route, loadedAt) {
    const isOutdated = at !== undefined && at < loadedAt;
    const seen = isOutdated ? undefined : last;
    const ageMs = Math.max(0, now.at - (at ?? now.at));
    const isFresh = seen !== undefined && isCurrent(at, now) && failure === undefined;
    const status = isFresh ? seen.status : 'unknown';
    const box = byId('state');
    if (box.dataset['status'] !== status || !byId('state-sign').hasChildNodes()) {
      box.dataset['status'] = status;
      byId('state-sign').replaceChildren(statusIcon(status, this.#words.word[status]));
    }
    box.dataset['old'] = String(seen !== undefined && !isFresh);
    setText(byId('sentence'), isOutdated ? this.#words.edited : this.#sentence(seen, isFresh, ageMs));
    setText(byId('state-failure'), failure ?? '');
    if (seen === this.#listed && hashOf(route.section, route.name) === this.#route) return;
    [this.#listed, this.#route] = [seen, hashOf(route.section, route.name)];
    this.#list(seen, now.at, route);
  }

  /**
   * @param {HealthView | undefined} seen
   * @param {boolean} isFresh
   * @param {number} ageMs
   */
  #sentence(seen, isFresh, ageMs) {
    if (seen === undefined) return this.#words.first;
    if (!isFresh) return this.#words.old(this.#format.span(ageMs));
    return this.#words.state(seen.status, seen.headline);
  }

  /**
   * @param {HealthView | undefined} state
   * @param {number} now
   * @param {Place} route a section lists only the faults of its rows
   */
  #list(state, now, { section, name }) {
    const before = this.#items;
    this.#items = new Map(
      [...(state?.faults ?? []), ...(state?.notes ?? [])].map((fault) => {
        const key = JSON.stringify(fault);
        return [key, before.get(key) ?? this.#fault(fault, now)];
      }),
    );
    /** @param {FindingGroupView} fault */
    const itemOf = (fault) => this.#items.get(JSON.stringify(fault)) ?? '';
    const isHere = (/** @type {FindingView} */ { place }) => place?.section === section && (name === '' || place.name === name);
    const all = state?.faults ?? [];
    const faults = all.filter(({ findings }) => section === '' || findings.some(isHere)).map(itemOf);
    const omitted = state?.more ?? 0;
    const more = omitted === 0 || section !== '' ? [] : [element('li', 'faint', this.#words.otherFaults(omitted))];
    byId('faults').replaceChildren(...faults.slice(0, OPEN_FAULTS));
    byId('other-faults').hidden = faults.length <= OPEN_FAULTS;
    setText(byId('other-faults-title'), this.#words.moreFaults(faults.length - OPEN_FAULTS + (section === '' ? omitted : 0)));
    byId('other-faults-list').replaceChildren(...faults.slice(OPEN_FAULTS), ...more);
    const elsewhere = section === '' ? 0 : all.length + omitted - faults.length;
    setText(byId('faults-elsewhere'), elsewhere === 0 ? '' : this.#words.faultsElsewhere(elsewhere));
    const notes = state?.notes ?? [];
    byId('notes').hidden = notes.length === 0;
    setText(byId('notes-title'), this.#words.notes(notes.length));
    byId('notes-list').replaceChildren(...notes.map(itemOf));
  }

  /**
   * @param {FindingGroupView} fault
   * @param {number} now
   */
  #fault({ findings, more, remedy }, now) {
    const [worst, ...others] = findings;
    if (worst === undefined) throw new Error('a fault must have at least one finding');
    const item = element('li', 'fault', this.#finding(worst, now));
    item.dataset['status'] = worst.status;
    if (remedy.length > 0) {
      const parts = remedy.map((part) => {
        if ('text' in part) return element('span', '', part.text);
        return part.copy ? commandBox(part.command, this.#words) : commandText(part.command);
      });
      const paragraph = element(
        'p',
        'remedy',
        ...parts.flatMap((part, i) => (i === 0 || joinsWithoutSpace(parts[i - 1], part) ? [part] : [' ', part])),
      );
      paragraph.lang = 'en';
      item.append(paragraph);
    }
    if (others.length > 0) {
      const rest = element('details', 'rest', element('summary', '', this.#words.follows(others.length + more)));
      rest.append(...others.map((finding) => this.#finding(finding, now)));
      item.append(rest);
    }
    return item;
  }

  /**
   * @param {FindingView} finding
   * @param {number} now
   */
  #finding({ status, id, target, message, also, since, place }, now) {
    const words = element('span', '', message, ...(also === '' ? [] : [' ', also]));
    words.lang = 'en';
    const what =
      place === undefined ? element('span', '', target === 'cluster' ? id : target) : link(hashOf(place.section, place.name), target);
    const line = element('p', 'finding', statusIcon(status, this.#words.word[status]), element('strong', '', what), ' ', words);
    if (since !== undefined) line.append(' ', element('span', 'faint', this.#words.since(this.#format.time(since, now))));
    return line;
  }
}

/**
 * Whether two parts of a sentence are joined without a space.
 * @param {HTMLElement | undefined} before
 * @param {HTMLElement} after
 */
const joinsWithoutSpace = (before, after) =>
  before?.textContent.endsWith('(') === true || (!after.matches('code, .command') && /^[).,;:]/.test(after.textContent));
