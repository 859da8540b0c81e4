// Locale-aware formatting of numbers, sizes and times.

/** @import { Language } from './address.js' */

/** @typedef {'second' | 'minute' | 'hour' | 'day' | 'byte' | 'kilobyte' | 'megabyte' | 'gigabyte' | 'terabyte'} Unit */

const SIZES = /** @type {const} */ (['byte', 'kilobyte', 'megabyte', 'gigabyte', 'terabyte']);
const DAY_MS = 86_400_000;

export class Format {
  #language;
  #zone;

  /**
   * @param {Language} language
   * @param {string | undefined} zone undefined for the browser's time zone
   */
  constructor(language, zone) {
    this.#language = language;
    this.#zone = zone;
  }

  /**
   * @param {number} value
   * @param {number} [digits] fixed number of decimals
   */
  number(value, digits = 0) {
    return value.toLocaleString(this.#language, { minimumFractionDigits: digits, maximumFractionDigits: digits });
  }

  /** @param {number | null | undefined} value a dash if it is unknown */
  count(value) {
    return typeof value === 'number' ? this.number(value) : '–';
  }

  /**
   * Formats with a sign, except for values that round to zero.
   * @param {number} value
   */
  gain(value) {
    return Math.abs(value) < 0.05
      ? '0'
      : value.toLocaleString(this.#language, { maximumFractionDigits: 1, minimumFractionDigits: 1, signDisplay: 'always' });
  }

  /**
   * Shows a decimal only below 10.
   * @param {number} value
   */
  rate(value) {
    return value.toLocaleString(this.#language, { maximumFractionDigits: value < 10 ? 1 : 0 });
  }

  /**
   * Compact notation for chart axes.
   * @param {number} value
   */
  short(value) {
    return value.toLocaleString(this.#language, { notation: 'compact', maximumFractionDigits: 1 });
  }

  /** @param {number} share from 0 to 1 */
  percent(share) {
    return share.toLocaleString(this.#language, { style: 'percent' });
  }

  /** @param {number} bytes */
  bytes(bytes) {
    const power = Math.min(SIZES.length - 1, Math.max(0, Math.floor(Math.log10(Math.max(1, bytes)) / 3)));
    const value = bytes / 1000 ** power;
    return this.#unit(value, SIZES[power] ?? 'byte', value < 10 && power > 0 ? 1 : 0);
  }

  /**
   * For a narrow column, in which the word for bytes does not fit.
   * @param {number} bytes
   */
  shortBytes(bytes) {
    return bytes < 1000 ? this.#unit(Math.ceil(bytes / 1000), 'kilobyte') : this.bytes(bytes);
  }

  /**
   * Formats a duration in its largest unit; under two days, hours also show minutes.
   * @param {number} ms
   */
  span(ms) {
    const seconds = Math.max(0, Math.round(ms / 1000));
    if (seconds < 60) return this.#unit(seconds, 'second');
    const minutes = Math.floor(seconds / 60);
    if (minutes < 60) return this.#unit(minutes, 'minute');
    const hours = Math.floor(minutes / 60);
    if (hours >= 48) return this.#unit(Math.floor(hours / 24), 'day');
    return minutes % 60 === 0 ? this.#unit(hours, 'hour') : `${this.#unit(hours, 'hour')} ${this.#unit(minutes % 60, 'minute')}`;
  }

  /**
   * Formats the time of day, with the date unless it is today.
   * @param {number} at epoch milliseconds
   * @param {number} now
   */
  time(at, now) {
    const day =
      Math.abs(now - at) < DAY_MS && this.#day(at) === this.#day(now) ? {} : /** @type {const} */ ({ day: 'numeric', month: 'short' });
    return this.#date(at, { hour: '2-digit', minute: '2-digit', hour12: false, ...day });
  }

  /** @param {number} at epoch milliseconds */
  date(at) {
    return this.#date(at, { weekday: 'short', day: 'numeric', month: 'short' });
  }

  /** @param {number} at epoch milliseconds */
  #day(at) {
    return this.#date(at, { year: 'numeric', month: 'numeric', day: 'numeric' });
  }

  /** Returns the display name of the time zone. */
  zone() {
    const name = this.#zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
    return name.replace(/^.*\//, '').replaceAll('_', ' ');
  }

  /**
   * @param {number} at
   * @param {Intl.DateTimeFormatOptions} options
   */
  #date(at, options) {
    return new Date(at).toLocaleString(this.#language, { ...options, ...(this.#zone !== undefined && { timeZone: this.#zone }) });
  }

  /**
   * @param {number} value
   * @param {Unit} unit
   * @param {number} [digits] maximum number of decimals
   */
  #unit(value, unit, digits = 0) {
    // The short form of byte has no plural.
    const unitDisplay = unit === 'byte' ? 'long' : 'short';
    return value.toLocaleString(this.#language, { style: 'unit', unit, unitDisplay, maximumFractionDigits: digits });
  }
}
