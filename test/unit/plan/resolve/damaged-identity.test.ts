// The refusal of a damaged identity file prints a command that rewrites it, unless the disk is known to be another node's.
// @module-tag linux
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { splitShellWords } from '../../../../src/errors/shell-quote.js';
import { readNodeIdentities } from '../../../../src/plan/resolve/ids.js';
import { clusterFor, dirOf, fileOf, provisioned } from '../../../support/fixtures/facts.js';
import { changeHost } from '../../../support/fixtures/kraft-facts.js';

const LOGS = '/home/fams/kafka-logs';
const deployed = provisioned(clusterFor({ hosts: ['a', 'b', 'c'] }));
const reordered = clusterFor({ hosts: ['c', 'a', 'b'] });

function adviceFor(identity: string, started: string): readonly string[] {
  const facts = changeHost(deployed, 'c', ({ dirs, files }) => ({
    dirs: { ...dirs, [LOGS]: dirOf(['orders-0'], { identity }) },
    files: { ...files, [`${LOGS}/fams-ops.started`]: fileOf(started, 0o640) },
  }));
  return reordered.specs.flatMap((spec) => readNodeIdentities(reordered, spec, facts).refusals).flatMap(({ todo }) => todo);
}

it.each(['', '\0\0', '{"schemaVersion":1,"clu'])('rewrites %j with the deployed id', (identity) => {
  const dir = mkdtempSync(join(tmpdir(), 'identity-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const [, command = ''] = adviceFor(identity, '\0')[0]?.split('fams-ops exec --limit c -- sh ') ?? [];
  execFileSync('sh', splitShellWords(command.replace(LOGS, dir)));
  const written = readFileSync(join(dir, 'fams-ops.json'), 'utf8');
  expect(JSON.parse(written)).toMatchObject({ id: 2 });
  expect(adviceFor(written, '')).toEqual([]);
});

it.each([
  ['', 'broker.id=1\n'],
  ['', 'broker.id=2\nhost.name=elsewhere\n'],
  ['{"schemaVersion":2}', ''],
])('does not offer to rewrite %j beside the config %j', (identity, started) => {
  expect(adviceFor(identity, started)).toEqual([expect.stringContaining('reattach the correct disk')]);
});
