// host.program, with this machine as the host.
// @module-tag linux
import { readFileSync } from 'node:fs';
import { machine } from 'node:os';
import { expect, it } from 'vitest';
import { judgeProgram, readProgramEvidence } from '../../../../src/features/applications/checks/program.js';
import { resolveClusterFromInventory } from '../../../../src/run/assumed.js';
import { clusterWith, totalsOf } from '../../../support/applications/fixtures.js';
import { dirOf, freshHost } from '../../../support/fixtures/facts.js';
import { hostsAnswering, Project, runLocally, type Files } from './project.js';

const BINARY = readFileSync('/bin/sh');
const MAC = Buffer.from('cffaedfe', 'hex');

async function judge(word: string, files: Files, { env = {}, mounts = '', cpu = machine() } = {}): Promise<string> {
  const cluster = clusterWith({ type: 'command', file: new Project(files).dir, command: [word], env });
  const { placed } = totalsOf(resolveClusterFromInventory(cluster));
  const evidence = await readProgramEvidence(
    placed,
    cluster,
    hostsAnswering((_host, script, args) => runLocally(script, args) + mounts),
  );
  const host = freshHost('n1', { system: `Linux 6 ${cpu}`, dirs: { [placed.layout.service.base]: dirOf([]) } });
  const finding = evidence && judgeProgram(placed, evidence, host);
  return [finding?.status, finding?.target, finding?.message].join(' ');
}

it.each<[string, string, Files]>([
  ['sh', 'ok n1/app-totals', {}],
  ['./a', 'ok n1/app-totals', { a: BINARY }],
  ['absent', 'crit n1/app-totals absent is not installed in /usr/local/sbin:', {}],
  ['bin/a', "is not a file of the application's code", {}],
  ['a', 'absent, the interpreter of a, is not installed', { a: '#!/usr/bin/env -S A=1 absent -x\n' }],
  ['a', 'Windows line endings', { a: '#!/bin/sh\r\n' }],
  ['a.js', 'neither a binary nor a script', { 'a.js': 'run()' }],
  ['a', 'built for macOS', { a: MAC }],
  ['sh', 'k.node is built for macOS', { 'node_modules/k/build/Release/k.node': MAC }],
  ['a', 'another C library', { a: Buffer.from(BINARY.toString('latin1').replace('/ld-', '/no-'), 'latin1') }],
])('%s gives "%s"', async (word, expected, files) => {
  expect(await judge(word, files)).toContain(expected);
});

it("considers the application's PATH, the architecture and noexec", async () => {
  expect(await judge('sh', {}, { env: { PATH: '/no' } })).toContain('sh is not installed in /no');
  expect(await judge('a', { a: BINARY }, { cpu: 's390x' })).toContain('but the host has s390x');
  expect(await judge('a', { a: BINARY }, { mounts: 'noexec /\n' })).toMatch(/^crit .*noexec/);
  expect(await judge('sh', {}, { mounts: 'noexec /\n' })).toMatch(/^ok/);
});

it('refuses a jar for a newer Java', () => {
  const { placed } = totalsOf(resolveClusterFromInventory(clusterWith({})));
  expect([17, 21].map((java) => judgeProgram(placed, { java }, freshHost('n1')).status)).toEqual(['ok', 'crit']);
});
