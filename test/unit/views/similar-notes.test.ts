// The output of a run without changes does not grow with the number of topics and users.
import { expect, it } from 'vitest';
import { formatWarnings } from '../../../src/inventory/load.js';
import { abridgeWarnings } from '../../../src/model/plan/consequence.js';
import { summarizeSimilarNotes } from '../../../src/model/plan/similar-notes.js';
import { healthVerdictOf } from '../../../src/verify/verdict.js';
import { formatPostChangeVerdict } from '../../../src/views/run-verdict.js';
import { parse } from '../inventory/read.js';
import { report } from './verify-outcomes.js';

const many = <T>(count: number, make: (i: number) => T): readonly T[] => Array.from({ length: count }, (_, i) => make(i));

const topics = many(300, (i) => `  - { name: t${i}, config: { min.insync.replicas: 2 }, replicationFactor: 2 }\n`).join('');
const users = many(100, (i) => `  - { name: u${i}, read: [x${i}], write: [y${i}] }\n`).join('');
const INVENTORY = `cluster: fams\nhosts: [a, b, c]\nkafka: { version: 4.4.0 }\nstreaming: false\ntopics:\n${topics}users:\n${users}`;
const WARNINGS = formatWarnings(parse(INVENTORY));

it('keeps every warning of the inventory, and prints one line for each sort', () => {
  expect(WARNINGS).toHaveLength(500);
  expect(summarizeSimilarNotes(WARNINGS, 'Use --all.')).toEqual([
    expect.stringMatching(/topic t0 requires all 2 replicas to be in sync\. Likewise for 299 more topics: t1, t2, /),
    expect.stringMatching(/refers to a topic that is not declared\. Likewise for 199 more values: users\[0\]\.write\[0\], /),
  ]);
  expect(summarizeSimilarNotes(WARNINGS.slice(-2), '')).toHaveLength(1);
});

it('keeps notes apart that give different reasons', () => {
  const notes = [...many(5, (i) => `user u${i} is not removed: delete it first`), 'user x is not removed: fams-ops did not create it'];
  expect(summarizeSimilarNotes(notes, '')).toEqual([expect.stringContaining('4 more users'), notes.at(-1)]);
});

it('shows a warning that follows hundreds of similar ones', () => {
  const warnings = [...WARNINGS, 'A host is missing.'].map((text) => ({ kind: 'other', text, needsConfirmation: false }) as const);
  expect(abridgeWarnings(warnings).map(({ text }) => text)).toEqual([expect.any(String), expect.any(String), 'A host is missing.']);
});

it('folds findings that differ only in their details, but no other warning and no critical one', () => {
  const verdict = healthVerdictOf([
    ...many(100, (i) => report('warn', 'kafka.users', `user u${i}`, `the brokers reject the password from $P${i}`, `Check $P${i}.`)),
    report('warn', 'kafka.users', 'user x', 'has its ACLs but no password'),
    ...many(4, (i) => report('crit', 'kafka.users', `User:s${i}`, `User:s${i} has a credential of a super user`)),
  ]);
  const text = formatPostChangeVerdict(verdict, verdict);
  expect(text.match(/^crit /gm)).toHaveLength(4);
  expect(text.match(/^warn .*/gm)).toEqual([
    expect.stringMatching(/user u0 .*\+ similar: user u1, .* and 96 more/),
    expect.stringContaining('no password'),
  ]);
});
