// The figures and tables on the page of a topic.
import { hashOf } from './address.js';
import { element, link, statusIcon } from './elements.js';
import { groupTexts } from './groups.js';
import { plainTable, titledPart } from './table.js';
import { topicTexts } from './topics.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { DetailsView, TopicConfigView, TopicDetailsView, TopicPartitionView } from '../src/views/web/detail-types.js' */
/** @import { GroupView, TopicView } from '../src/views/web/events.js' */

/**
 * @param {TopicView} topic
 * @param {DetailsView | null} details
 * @param {Words} words
 * @param {Format} format
 * @returns {readonly (readonly [string, string])[]} labels and values
 */
export function topicFigures(topic, details, words, format) {
  const { perSecond, records, bytes, partitions, copies } = topicTexts(topic, format);
  return [
    [words.perSecond, perSecond],
    [words.recordsHeld, records],
    [words.size, bytes],
    [words.partitions, partitions],
    [words.copies, copies],
    [words.retention, details?.kind === 'topic' ? details.retention : '–'],
  ];
}

/**
 * @param {TopicDetailsView} details
 * @param {Readonly<Record<string, GroupView>>} groupRows
 * @param {Words} words
 * @param {Format} format
 */
export function topicParts({ partitions, more, configs, groups }, groupRows, words, format) {
  const partitionTable = plainTable(
    [
      [words.partition, ''],
      [words.leader, ''],
      [words.copies, ''],
      ['ISR', ''],
      [words.firstOffset, 'number roomy'],
      [words.endOffset, 'number roomy'],
      [words.recordsHeld, 'number'],
      [words.size, 'number roomy'],
    ],
    partitions.map((partition) => partitionCells(partition, words, format)),
  );
  const readers = Object.entries(groupRows).filter(([name]) => groups.includes(name));
  const groupTable = plainTable(
    [
      [words.group, 'text'],
      [words.members, 'number'],
      [words.totalLag, 'number'],
    ],
    readers.map(([name, group]) => [link(hashOf('groups', name), name), groupTexts(group, format).members, groupTexts(group, format).lag]),
  );
  return [
    titledPart(words.partitions, partitionTable, element('p', 'faint', more === 0 ? '' : words.more(more))),
    ...(readers.length === 0 ? [] : [titledPart(words.groups, groupTable)]),
    configPart(configs, words),
  ];
}

/**
 * @param {TopicPartitionView} partition
 * @param {Words} words
 * @param {Format} format
 */
function partitionCells({ partition, leader, replicas, first, end, bytes }, words, format) {
  const isr = replicas.filter(({ inSync }) => inSync);
  const ids = (/** @type {typeof replicas} */ some) => some.map(({ broker }) => broker).join(', ');
  return [
    String(partition),
    leader === null
      ? element('span', '', statusIcon('crit', words.word.crit), ` ${words.none}`)
      : element('span', '', `${leader.broker} `, element('span', 'faint beside roomy', leader.host ?? '')),
    ids(replicas),
    element('span', '', ids(isr), ...(isr.length === replicas.length ? [] : ['\u00a0', statusIcon('warn', words.underReplicated)])),
    format.count(first),
    format.count(end),
    format.count(first === null || end === null ? null : Math.max(0, end - first)),
    bytes === null ? '–' : format.bytes(bytes),
  ];
}

/**
 * @param {readonly TopicConfigView[]} configs
 * @param {Words} words
 */
function configPart(configs, words) {
  const [set, defaults] = [configs.filter(({ source }) => source !== ''), configs.filter(({ source }) => source === '')];
  const tableOf = (/** @type {typeof configs} */ some) => {
    const table = plainTable(
      [
        [words.config, 'text'],
        [words.value, 'text'],
        [words.source, 'text roomy'],
      ],
      some.map(({ key, value, source }) => [key, value, source === '' ? words.kafkaDefault : source]),
    );
    table.classList.add('configs');
    return table;
  };
  const fold = element('details', '', element('summary', '', words.defaults(defaults.length)), tableOf(defaults));
  return titledPart(words.configs, ...(set.length === 0 ? [] : [tableOf(set)]), ...(defaults.length === 0 ? [] : [fold]));
}
