// The last lines of a test run: skipped tests grouped by reason, the files that failed, then the totals.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/**
 * @typedef {object} FileCounts
 * @property {string} file a test file, or a step that failed outside any test
 * @property {number} passed
 * @property {number} failed
 * @property {readonly string[]} skipped the reason for each skipped test
 */

/** @type {(count: number, noun: string) => string} */
const plural = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** @type {(files: readonly FileCounts[]) => number} */
export const failuresIn = (files) => files.reduce((total, file) => total + file.failed, 0);

/**
 * @param {readonly FileCounts[]} files
 * @returns {string}
 */
export function formatTestSummary(files) {
  const reasons = files.flatMap(({ skipped }) => skipped);
  const skips = [...new Set(reasons)].map((reason) => {
    const tests = plural(reasons.filter((each) => each === reason).length, 'test');
    const affected = files.filter(({ skipped }) => skipped.includes(reason)).map(({ file }) => file);
    if (affected.length === 1) return `skipped ${tests} in ${affected.join()}: ${reason}\n`;
    return `skipped ${tests} in ${affected.length} files: ${reason}\n${affected.map((file) => `  ${file}\n`).join('')}`;
  });
  const failures = files.filter(({ failed }) => failed > 0).map(({ file }) => `failed: ${file}\n`);
  const passed = files.reduce((total, file) => total + file.passed, 0);
  return `${[...skips, ...failures].join('')}\n${passed} passed, ${failuresIn(files)} failed, ${reasons.length} skipped\n`;
}

/**
 * Adds to a file that collects the counts of several processes.
 * @param {string} path
 * @param {readonly FileCounts[]} files
 */
export function appendCounts(path, files) {
  appendFileSync(path, files.map((file) => `${JSON.stringify(file)}\n`).join(''));
}

/**
 * @param {string} path
 * @returns {FileCounts[]}
 */
export function readCounts(path) {
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line));
}
