// The figures and tables on the page of a consumer group.
import { hashOf } from './address.js';
import { element, link } from './elements.js';
import { groupTexts } from './groups.js';
import { plainTable, titledPart } from './table.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { GroupDetailsView } from '../src/views/web/detail-types.js' */
/** @import { GroupView } from '../src/views/web/events.js' */

/**
 * @param {GroupView} group
 * @param {Words} words
 * @param {Format} format
 * @returns {readonly (readonly [string, string])[]} labels and values
 */
export function groupFigures(group, words, format) {
  const { lag, behind, members } = groupTexts(group, format);
  return [
    [words.waiting, lag],
    [words.behind, behind],
    [words.members, members],
  ];
}

/**
 * Member ids are long, so the partitions refer to a member by its number.
 * @param {GroupDetailsView} details
 * @param {Words} words
 * @param {Format} format
 */
export function groupParts({ members, partitions, more }, words, format) {
  const numbered = new Map(members.map(({ id, host }, i) => [id, { label: `#${i + 1}`, host }]));
  const consumerOf = (/** @type {readonly string[]} */ ids) => {
    const host = ids.length === 1 ? numbered.get(ids[0] ?? '')?.host : null;
    const labels = ids.map((id) => numbered.get(id)?.label ?? id).join(', ');
    return element('span', '', labels === '' ? '–' : labels, ' ', element('span', 'faint beside roomy', host ?? ''));
  };
  const partitionTable = plainTable(
    [
      [words.topic, 'text'],
      [words.partition, 'number'],
      [words.committed, 'number roomy'],
      [words.endOffset, 'number roomy'],
      [words.lag, 'number'],
      [words.member, 'text'],
    ],
    partitions.map(({ topic, partition, committed, end, lag, consumers }) => [
      link(hashOf('topics', topic), topic),
      String(partition),
      committed === null ? words.none : format.number(committed),
      format.count(end),
      format.count(lag),
      consumerOf(consumers),
    ]),
  );
  const memberTable = plainTable(
    [
      [words.member, 'text'],
      [words.clientId, 'text roomy'],
      [words.host, ''],
      [words.partitions, 'number'],
    ],
    members.map(({ id, clientId, host, partitions: assigned }, i) => [
      element('span', '', `#${i + 1} `, element('bdi', 'beside id', id)),
      clientId ?? '–',
      host ?? '–',
      String(assigned),
    ]),
  );
  return [
    ...(members.length === 0 ? [] : [titledPart(words.members, memberTable)]),
    ...(partitions.length === 0
      ? []
      : [titledPart(words.partitions, partitionTable, element('p', 'faint', more === 0 ? '' : words.more(more)))]),
  ];
}
