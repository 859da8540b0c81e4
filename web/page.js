// Dashboard entry point: renders the state from the event stream and marks it as stale over time.
import { hashOf, LANGUAGES, languageOf, parseHash, searchWith } from './address.js';
import { serverTime } from './clock.js';
import { Applications } from './applications.js';
import { connectorsTable } from './connectors.js';
import { Details } from './details.js';
import { byId, element, link, setText } from './elements.js';
import { Format } from './format.js';
import { Groups } from './groups.js';
import { Hosts } from './hosts.js';
import { Hot } from './hot.js';
import { showInventory } from './inventory.js';
import { Lines } from './lines.js';
import { applyMergePatch } from './merge.js';
import { showMirror } from './mirror.js';
import { isCurrent, State } from './state.js';
import { Stream } from './stream.js';
import { Timeline } from './timeline.js';
import { Topics } from './topics.js';
import { wordsOf } from './words.js';

/** @import { DashboardMeta, DashboardSectionData, DashboardState, TimeSeriesByName, DisplayStatus } from '../src/views/web/events.js' */

/** Rows per section in the overview. */
const OVERVIEW_ROWS = 5;
const SECTIONS = ['hosts', 'topics', 'groups', 'connectors', 'applications', 'hot', 'history'];

const language = languageOf(location.search, navigator.languages);
const words = wordsOf(language);
const utc = new URLSearchParams(location.search).get('zone') === 'utc';
const format = new Format(language, utc ? 'UTC' : undefined);

const state = new State(words, format);
const hosts = new Hosts(byId('hosts-table'), words, format);
const topics = new Topics(byId('topics-table'), words, format, show);
const writeRateChart = new Lines(byId('topics-chart'), { title: words.written, words, format });
const groups = new Groups(byId('groups-table'), words, format, show);
const connectors = connectorsTable(byId('connectors-table'), words, format, show);
const applications = new Applications(byId('applications-table'), words, format, show);
const timeline = new Timeline(words, format);
const hot = new Hot(words, format);
const details = new Details(words, format);

let connected = false;
/** @type {DashboardState | null} */
let shown = null;

/** Returns the open section (empty for the overview) and the selected row. */
function currentRoute() {
  const { section, name } = parseHash(location.hash);
  const known = SECTIONS.includes(section) ? section : '';
  return { section: section === '' ? (shown?.about.home ?? '') : known, name };
}

function show() {
  showConnection();
  if (shown === null) return;
  const { about, hot: seenHot, hotLines = {} } = shown;
  const now = serverTime();
  const { section, name } = currentRoute();
  const opened = (section === 'topics' || section === 'groups') && name !== '' ? /** @type {const} */ ({ section, name }) : null;
  showFrame(about, section, opened !== null);
  showInventory(shown.inventory, now, words, format);
  document.body.dataset['away'] = String(!connected);
  const clock = { connected, at: now, staleMs: about.stateStaleMs };
  state.show(shown.state ?? {}, clock, { section, name }, shown.inventory?.loadedAt ?? 0);
  showMirror(shown.mirror ?? {}, clock, words, format);
  const current = isCurrent(shown.state?.at, clock) && shown.state?.failure === undefined;
  document.body.dataset['stale'] = String(shown.state?.seen !== undefined && !current);
  const failures = new Set([shown.state?.failure]);
  const maxRows = (/** @type {string} */ part) => (section === part ? Infinity : OVERVIEW_ROWS);
  part('applications', shown.applications, failures, ({ rows }) => applications.show(rows, current));
  part('hosts', shown.hosts?.seen === undefined ? {} : { seen: shown.hosts.seen }, failures, (seen) =>
    hiddenRows(hosts.show(seen, maxRows('hosts'), current), current),
  );
  part('topics', shown.topics, failures, ({ rows }, read) => showFolded('topics', topics, rows, current && read));
  showWriteRates(shown.topicLines ?? {}, section);
  part('groups', shown.groups, failures, ({ rows, missing }, read) => {
    const note = showFolded('groups', groups, rows, current && read);
    return Object.keys(rows).length + missing.length === 0 ? words.noGroups : [note, ...missing].filter((text) => text !== '').join(' · ');
  });
  if (opened !== null) details.show(shown, opened, current, show);
  part('connectors', shown.connectors, failures, ({ rows }, read) =>
    hiddenRows(connectors.show(rows, maxRows('connectors')), current && read),
  );
  part('history', shown.history, failures, (seen) => {
    const left = timeline.show(seen, maxRows('history'), now, section === '');
    return left === 0 ? '' : words.more(left);
  });
  const hasHot = seenHot?.at !== undefined || seenHot?.failure !== undefined;
  byId('hot').hidden = !hasHot;
  if (hasHot) hot.show({ part: seenHot, lines: hotLines, now: clock, alone: section === 'hot' }, maxRows('hot'));
  for (const row of document.querySelectorAll('tr[aria-current]')) row.removeAttribute('aria-current');
  if (name !== '' && section !== '')
    for (const title of document.querySelectorAll(`#${section} th.name bdi`))
      if (title.textContent === name) title.closest('tr')?.setAttribute('aria-current', 'true');
}

/**
 * Shows the cluster's name and the open section.
 * @param {DashboardMeta} about
 * @param {string} section
 * @param {boolean} isRowOpen
 */
function showFrame({ cluster, home }, section, isRowOpen) {
  document.title = `${cluster} · ${home === undefined ? words.title : words.hot}`;
  setText(byId('cluster'), cluster);
  document.body.dataset['section'] = section;
  for (const one of document.querySelectorAll('.part')) one.classList.toggle('open', one.id === (isRowOpen ? 'details' : section));
  for (const list of document.querySelectorAll('.list')) list.classList.toggle('stacked', section !== '');
  byId('back').setAttribute('href', hashOf(isRowOpen ? section : 'all'));
  setText(byId('back'), `‹ ${isRowOpen ? byId(`${section}-title`).textContent : words.all}`);
}

/**
 * Draws the write rate chart for the topics that have at least two points.
 * @param {TimeSeriesByName} lines
 * @param {string} section the open section
 */
function showWriteRates(lines, section) {
  const known = Object.entries(lines).filter(([, points]) => Object.keys(points).length > 1);
  byId('topics-chart').hidden = known.length === 0;
  if (known.length > 0 && (section === '' || section === 'topics')) writeRateChart.show(lines, known.map(([name]) => name).slice(0, 5));
}

/**
 * Renders a section with its polling error, if any. A section with neither data nor an error is hidden.
 * @template T
 * @param {string} id
 * @param {DashboardSectionData<T> | undefined} of
 * @param {Set<string | undefined>} failures errors already shown further up; this section's error is added
 * @param {(seen: T, read: boolean) => string} fill renders the rows and returns the note about hidden rows
 */
function part(id, { seen, failure } = {}, failures, fill) {
  byId(id).hidden = seen === undefined && failure === undefined;
  setText(byId(`${id}-trouble`), failure === undefined ? '' : failures.has(failure) ? words.sameFailure : failure);
  if (['', id].includes(currentRoute().section)) failures.add(failure);
  byId(id).dataset['old'] = String(failure !== undefined);
  setText(byId(`${id}-more`), seen === undefined ? '' : fill(seen, failure === undefined));
}

/**
 * The overview leaves out the internal topics or groups, unless they have a problem. Their own section lists them all.
 * @template {{ readonly status: DisplayStatus, readonly internal?: true }} T
 * @param {'topics' | 'groups'} id
 * @param {{ show(rows: Readonly<Record<string, T>>, maxRows: number): readonly T[] }} table
 * @param {Readonly<Record<string, T>>} rows
 * @param {boolean} current false if their status is stale
 * @returns {string} the note about hidden rows
 */
function showFolded(id, table, rows, current) {
  const isOpen = currentRoute().section === id;
  const all = Object.entries(rows);
  const listed = all.filter(([, { internal, status }]) => isOpen || internal !== true || status === 'warn' || status === 'crit');
  byId(`${id}-table`).hidden = listed.length === 0;
  const more = hiddenRows(table.show(Object.fromEntries(listed), isOpen ? Infinity : OVERVIEW_ROWS), current);
  const folded = listed.length === all.length ? '' : words.internal[id](all.length - listed.length);
  return [more, folded].filter((note) => note !== '').join(' · ');
}

/**
 * @param {readonly { readonly status: DisplayStatus }[]} rows rows that the table hides
 * @param {boolean} current false if their status is stale
 */
function hiddenRows(rows, current) {
  if (rows.length === 0) return '';
  if (!current) return words.more(rows.length);
  const flagged = rows.filter(({ status }) => status !== 'ok').length;
  return flagged === 0 ? words.fine(rows.length) : words.flagged(rows.length, flagged);
}

function showConnection() {
  byId('link').dataset['state'] = connected ? 'live' : shown === null ? 'connecting' : 'away';
  const at = shown?.state?.at;
  const seen = at === undefined ? words.live : words.ago(format.span(serverTime() - at));
  setText(byId('link-text'), connected ? seen : shown === null ? words.connecting : words.cut);
}

function showSettings() {
  const here = location.hash;
  const settingLink = (/** @type {string} */ name, /** @type {string | null} */ value, /** @type {string} */ text) =>
    link(`${location.pathname}${searchWith(location.search, name, value)}${here}`, text);
  const languages = LANGUAGES.map((one) => {
    const choice = settingLink('lang', one, LANGUAGE_NAMES[one]);
    choice.lang = one;
    if (one === language) choice.setAttribute('aria-current', 'true');
    return choice;
  });
  const zone = settingLink('zone', utc ? null : 'utc', words.zone(format.zone()));
  byId('choices').replaceChildren(element('span', 'zone', zone), element('span', 'languages', ...languages));
}

const LANGUAGE_NAMES = { en: 'English', de: 'Deutsch', zh: '中文' };

document.documentElement.lang = language;
for (const [id, text] of Object.entries({
  'hosts-title': words.hosts,
  'topics-title': words.topics,
  'groups-title': words.groups,
  'connectors-title': words.connectors,
  'applications-title': words.applications,
  'history-title': words.history,
  'hot-title': words.hot,
  'hot-page': words.page,
  'hot-today': words.score,
}))
  setText(byId(id), text);
byId('hot-moved').setAttribute('aria-label', words.places);
byId('cluster').setAttribute('href', hashOf('all'));
showSettings();
show();
window.addEventListener('hashchange', () => {
  showSettings();
  show();
  window.scrollTo(0, 0);
  document.querySelector('tr[aria-current]')?.scrollIntoView({ block: 'nearest' });
});
setInterval(show, 1000);
new Stream(
  {
    hello: (all) => {
      shown = all;
    },
    change: (patch) => {
      shown = /** @type {DashboardState} */ (applyMergePatch(shown, patch));
    },
    beat: () => undefined,
  },
  (now) => {
    connected = now;
    show();
  },
);
