// Which clients the files of the Spark hosts admit to the web UIs.
import { expect, it } from 'vitest';
import { uiAccessNotes } from '../../../../src/features/streaming/spark/authentication.js';
import { parseInventory } from '../../../../src/inventory/parse.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import { componentSpecs } from '../../../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../../../src/run/assumed.js';
import { fileOf, freshHost } from '../../../support/fixtures/facts.js';

const HOST = '192.168.1.1';
const PRIVATE = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'];

function resolve(allow?: readonly string[]): ResolvedCluster {
  const text = JSON.stringify({ cluster: 'fams', hosts: [HOST], spark: { ui: { allow } } });
  return resolveClusterFromInventory(parseInventory(text, '/fams.yaml', { home: '/home/operator', specs: componentSpecs }).cluster);
}
const filesOf = (allow?: readonly string[]) => resolve(allow).placed.flatMap(({ layout }) => layout.files);

it.each<[readonly string[] | undefined, readonly string[], readonly string[]]>([
  [undefined, [], [PRIVATE.join()]],
  [[], [], []],
  [['10.20.0.0/16'], ['10.20.0.0/16'], []],
])('with spark.ui.allow %j, admits %j to all pages and %j to the overview', (allow, all, overview) => {
  const files = filesOf(allow);
  const lists = files.filter(({ path }) => path.endsWith('/spark.visitors')).map(({ text }) => text.match(/^[^#\n].*/gm)?.join());
  expect(new Set(lists)).toEqual(new Set([['127.0.0.0/8', '::1', HOST, ...all].join()]));
  expect(files.flatMap(({ text }) => text.match(/(?<=-Dfams\.ui\.overview=)[\w.:/,]+/g) ?? [])).toEqual(overview);
});

it('says in the plan when the private networks lose their access', () => {
  const notes = (before: readonly string[] | undefined, after?: readonly string[]): readonly string[] => {
    const files = Object.fromEntries(filesOf(before).map(({ path, text, mode }) => [path, fileOf(text, mode)]));
    return uiAccessNotes(resolve(after), new Map([[HOST, freshHost(HOST, { files })]]));
  };
  expect(notes(PRIVATE)).toEqual([expect.stringContaining("only the master's overview")]);
  expect([notes(undefined), notes(PRIVATE, PRIVATE)]).toEqual([[], []]);
});
