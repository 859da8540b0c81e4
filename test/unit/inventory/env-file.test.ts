// The envFile: its syntax, and that the environment counts only without it.
import { mkdirSync, symlinkSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { codeFilesOf } from '../../../src/features/applications/live/software/code-files.js';
import { envFileVariablesOf, withEnvFileVariables } from '../../../src/features/monitor/live/variables.js';
import { clientConfigFiles } from '../../../src/flows/client-config/formats.js';
import { recordDecoderFor } from '../../../src/flows/topics/tail/schema-registry.js';
import { parseEnvFile } from '../../../src/inventory/env-file.js';
import { readSuppliedPassword } from '../../../src/kafka/live.js';
import { envFileNotes, ignoredVariableWarnings, secretValuesOf } from '../../../src/run/secrets.js';
import { fuzzTextParser } from '../../support/fuzz/fuzz-text.js';
import { Project, type Files } from './project.js';

describe('syntax', () => {
  it.each([
    'A=one\nB=two',
    '\uFEFFA=one\r\nB=two\r\n',
    'A=one\rB=two\r',
    'export A="one"\nexport  B=\'two\' # comment\n',
    '  A = one \n \t\n  # C=3\n\tB=two\t# comment\n',
    'A=old\nB=`two`\nA=one',
  ])('reads %j', (text) => expect(parseEnvFile(text, 'a.env')).toEqual({ A: 'one', B: 'two' }));

  it('keeps any quoted text, and expands nothing', async () => {
    const text = fc.string({ unit: fc.constantFrom(...'a #$={}"`\\n\n\tü密'.split('')) });
    const property = fc.property(text, text, (A, B) => {
      expect(parseEnvFile(`A='${A}'\nB='${B}'`, 'a.env')).toEqual({ A, B });
    });
    await fc.assert(property, { seed: 1, numRuns: 500 });
    expect(parseEnvFile('A=$(id)${B}==\nB=\nC= # none', 'a.env')).toEqual({ A: '$(id)${B}==', B: '', C: '' });
  });

  it.each([
    ['B=hunter#2', 'an unquoted "#" in B'],
    ['B=#hunter2', 'an unquoted "#" in B'],
    ['B="hunter\\"2"', 'text after the closing quote in B'],
    ['B="hunter2', 'unclosed or typographic quote in B'],
    ['B=“hunter2”', 'unclosed or typographic quote in B'],
    ['B=ENC[AES256_GCM,data:hunter2,iv:AA==,tag:AA==,type:str]', 'a value for B that is still encrypted with SOPS'],
    ['B="op://shop/hunter2/password"', 'a value for B that is a 1Password reference'],
    [`B="encrypted:${'hunter2+'.repeat(8)}"`, 'a value for B that is still encrypted with dotenvx'],
    ['B: hunter2', 'no assignment'],
    ['hunter2', 'no assignment'],
  ])('refuses %s, without quoting it', async (line, problem) => {
    const error = await projectWith({ 'a.env': `A=1\n${line}\nC=3\n` }).error();
    expect([error.where.line, error.message]).toEqual([2, expect.stringContaining(problem)]);
    expect(JSON.stringify(error.toDocument())).not.toContain('hunter');
  });

  it('survives any text', () => fuzzTextParser(['export A="one" # c\nB=two\n'], (text) => parseEnvFile(text, 'a.env')));
});

const TOP = `cluster: a
hosts: [127.0.0.1]
kafka: { version: 4.4.0 }
envFile: a.env
users: [{ name: shop, passwordEnv: SHOP }, { name: erp, passwordEnv: ERP }]
monitor: { notify: [{ type: slack, urlEnv: SLACK }] }
`;
const projectWith = (files: Files): Project => new Project({ 'top.yaml': TOP, ...files });
const SHELL = { SHOP: 'stale-shop', ERP: 'stale-erp' };

it('takes no secret from the environment while the file exists', async () => {
  const project = projectWith({ 'a.env': 'SHOP=from-file' });
  const cluster = await project.load();
  expect(readSuppliedPassword({ variable: 'SHOP' }, cluster, SHELL)).toBe('from-file');
  const reason = `the variable ERP in ${project.path('a.env')} is not set`;
  expect(readSuppliedPassword({ variable: 'ERP' }, cluster, SHELL)).toEqual({ kind: 'unavailable', reason });
  expect(ignoredVariableWarnings(cluster, SHELL)).toEqual([expect.stringContaining('a.env lacks ERP.')]);
  expect(secretValuesOf(cluster, SHELL)).toEqual(expect.arrayContaining(['from-file', 'stale-shop']));
  expect(JSON.stringify(cluster)).not.toContain('from-file');
});

it("explains why the schema registry's exported password does not count", async () => {
  const registry = 'schemaRegistry: { url: "https://127.0.0.1", user: a, passwordEnv: REGISTRY }';
  const cluster = await projectWith({ 'top.yaml': TOP + registry, 'a.env': '' }).load();
  expect(ignoredVariableWarnings(cluster, { REGISTRY: 'stale' })).toEqual([expect.stringContaining('a.env lacks REGISTRY.')]);
  const options = { env: { REGISTRY: 'stale' }, signal: new AbortController().signal };
  await expect(recordDecoderFor(cluster, options, () => undefined)).rejects.toThrow(/REGISTRY is not set in \S*a\.env/);
});

it('uses the environment without the file, and says so', async () => {
  const cluster = await projectWith({}).load();
  expect(readSuppliedPassword({ variable: 'SHOP' }, cluster, SHELL)).toBe('stale-shop');
  expect(await envFileNotes(cluster)).toEqual([
    expect.stringMatching(/^Secrets come from the environment, because .*a\.env does not exist/),
  ]);
});

it.each<[string, (project: Project) => void]>([
  ['no such file', (project) => symlinkSync('gone', project.path('a.env'))],
  ['it is a directory', (project) => mkdirSync(project.path('a.env'))],
  ['it is not UTF-8 text', (project) => project.write({ 'a.env': Buffer.from('\uFEFFA=1', 'utf16le') })],
])('does not fall back on the environment: %s', async (reason, prepare) => {
  const project = projectWith({});
  prepare(project);
  expect((await project.error()).message).toContain(`Cannot use the envFile: ${reason}.`);
});

it("gives the monitor only the file's secrets, and no command or other setting from it", async () => {
  const project = projectWith({ 'a.env': 'RESTIC_REPOSITORY=repo\nRESTIC_PASSWORD_COMMAND=file\nNODE_OPTIONS=--inspect\nPATH=/x' });
  const shell = { PATH: '/bin', SLACK: 'stale', AWS_ACCESS_KEY_ID: 'stale', RESTIC_PASSWORD_COMMAND: 'shell' };
  expect(withEnvFileVariables(shell, await envFileVariablesOf(await project.load()))).toEqual({
    PATH: '/bin',
    SLACK: '',
    RESTIC_REPOSITORY: project.path('repo'),
    RESTIC_PASSWORD_COMMAND: 'shell',
  });
});

it('uploads neither the file, nor an included file, nor a client config with an application', async () => {
  const settings = { cluster: 'a', user: 'u', login: { user: 'u', password: 'p' }, brokers: [], caCertificates: '', group: null };
  const configs = (['librdkafka', 'spark'] as const).flatMap((format) => clientConfigFiles(format, settings, `${format}.json`));
  const application = (keys: string): Files => ({
    'team.yaml': `applications: [{ name: app, type: command, file: ., command: [sh, run.sh], user: shop${keys} }]`,
  });
  const project = projectWith({
    'top.yaml': `${TOP.replace('a.env', 'config/secrets')}include: team.yaml`,
    'config/secrets': 'SHOP=a',
    'run.sh': '',
    ...application(''),
    ...Object.fromEntries(configs.map(({ path, text }) => [path, text])),
  });
  const uploaded = async (): Promise<readonly string[]> => {
    const cluster = await project.load();
    return (cluster.applications ?? []).flatMap(({ program }) => codeFilesOf(program, { cluster }).map(({ path }) => path));
  };
  expect(await uploaded()).toEqual(['run.sh']);
  project.write(application(', files: [config]'));
  await expect(uploaded()).rejects.toThrow('The envFile is never uploaded');
});

it("is refused as a connector's secret file", async () => {
  const connector = '{ name: sink, config: { connector.class: A }, secretFiles: { key: a.env } }';
  const project = projectWith({
    'top.yaml': `${TOP.replace('127.0.0.1', '{ address: 127.0.0.1, roles: [controller, kafka, connect] }')}connect: { connectors: [${connector}] }`,
    'a.env': 'SHOP=a',
  });
  expect((await project.problems()).join()).toContain('is the envFile, which is never uploaded');
});
