// History section: fams-ops runs and external events, newest first.
import { byId, element } from './elements.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { HistoryView } from '../src/views/web/events.js' */

/** About two lines in the overview. The History view shows long entries, such as the first provision, in full. */
const OVERVIEW_LENGTH = 110;

/** @param {string} text */
const shortened = (text) => (text.length <= OVERVIEW_LENGTH ? text : `${text.slice(0, OVERVIEW_LENGTH).replace(/ [^ ]*$/, '')} …`);

export class Timeline {
  #words;
  #format;
  #shown = '';

  /**
   * @param {Words} words
   * @param {Format} format
   */
  constructor(words, format) {
    this.#words = words;
    this.#format = format;
  }

  /**
   * @param {HistoryView} history
   * @param {number} most
   * @param {number} now
   * @param {boolean} isOverview
   */
  show({ events }, most, now, isOverview) {
    const shown = events.slice(0, most).map((event) => (isOverview ? { ...event, what: shortened(event.what) } : event));
    const key = JSON.stringify(shown);
    if (key !== this.#shown) {
      this.#shown = key;
      byId('history-list').replaceChildren(
        ...shown.map(({ at, who, what, failed }) => {
          const time = element('time', '', this.#format.time(at, now));
          time.dateTime = new Date(at).toISOString();
          const text = element('span', 'what', what);
          text.lang = 'en';
          const by = element('span', 'who', who ?? this.#words.outside);
          const item = element('li', '', time, by, text);
          if (failed === true) item.dataset['status'] = 'warn';
          return item;
        }),
      );
    }
    return events.length - shown.length;
  }
}
