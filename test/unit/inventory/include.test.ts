// How included files merge, and where their problems are reported.
import { readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { inventoriesMirroring } from '../../../src/features/mirror/flows/peer.js';
import { saveInventory } from '../../../src/features/monitor/flows/save-inventory.js';
import { editHostEntry } from '../../../src/flows/replace/edit-inventory.js';
import { LOCAL_PATHS } from '../../../src/inventory/include/merge.js';
import { formatWarnings, loadInventory } from '../../../src/inventory/load.js';
import { locateInventoryKey } from '../../../src/inventory/locate.js';
import { editorSchemaText, inventoryJsonSchema } from '../../../src/inventory/schema/json-schema.js';
import type { Cluster } from '../../../src/model/cluster.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { isObject } from '../../../src/util/json.js';
import { Project, type Files } from './project.js';

const BASE = 'kafka: { version: 4.4.0 }\nstreaming: false\n';
const TOP = "include: [base.yaml, 'teams/*.yaml']\ncluster: production\nhosts: [127.0.0.1]\n";
const projectWith = (files: Files): Project => new Project({ 'top.yaml': TOP, 'base.yaml': BASE, 'teams/a.yaml': '', ...files });
const declared = ({ topics }: Cluster) => topics.filter(({ internal }) => !internal);
const addressesOf = ({ hosts }: Cluster): readonly string[] => hosts.map(({ address }) => address);

describe('merging', () => {
  it('merges mappings by key and named lists by name, and replaces other lists', async () => {
    const cluster = await projectWith({
      'top.yaml': `${TOP}topics: [{ name: orders, partitions: 12 }]\nusers: [{ name: shop, read: [stock] }]\nkafka: { heap: 2g }`,
      'teams/b.yaml': 'topics: [{ name: stock }]',
      'teams/a.yaml': `topics: [{ name: orders, partitions: 3, config: { retention.ms: 9223372036854775807 } }]
users: [{ name: shop, read: [orders], write: [orders] }]`,
    }).load();
    expect(declared(cluster)).toMatchObject([
      { name: 'orders', partitions: 12, config: { 'retention.ms': '9223372036854775807' } },
      { name: 'stock' },
    ]);
    expect(cluster.users).toMatchObject([{ name: 'shop', read: ['stock'], write: ['orders'] }]);
    expect([cluster.software.kafka.version, cluster.hosts[0]?.settings.kafka?.heap]).toEqual(['4.4.0', '2g']);
  });

  it('reads a file once that two others include, and lets one of them change its entries', async () => {
    const cluster = await projectWith({
      'base.yaml': `${BASE}topics: [{ name: shared }]`,
      'teams/a.yaml': 'include: ../base.yaml',
      'teams/b.yaml': 'include: [../base.yaml]\ntopics: [{ name: shared, partitions: 7 }]',
    }).load();
    expect(declared(cluster)).toMatchObject([{ name: 'shared', partitions: 7 }]);
  });

  it('lets a later file win, but not by the accident of its name', async () => {
    const project = projectWith({ 'base.yaml': `${BASE}clients: [10.1.0.0/16]`, 'teams/a.yaml': 'clients: [10.2.0.0/16]' });
    expect((await project.load()).clients).toEqual(['10.2.0.0/16']);
    project.write({ 'teams/b.yaml': '\nclients: [10.3.0.0/16]' });
    expect(await project.problems()).toEqual(['teams/b.yaml:2 clients has another value at teams/a.yaml:1']);
    project.write({ 'top.yaml': `${TOP}clients: []` });
    expect((await project.load()).clients).toEqual([]);
  });

  it('keeps a mapping behind a key whose lines are commented out', async () => {
    const project = projectWith({ 'top.yaml': `${TOP}kafka: { heap: 2g }`, 'teams/a.yaml': 'kafka:\n  # heap: 1g\n' });
    expect((await project.load()).software.kafka.version).toBe('4.4.0');
  });

  it('replaces the hosts with a list of addresses, and merges a list with mappings', async () => {
    const project = projectWith({ 'base.yaml': `${BASE}hosts: [127.0.0.2, 127.0.0.3]` });
    expect(addressesOf(await project.load())).toEqual(['127.0.0.1']);
    project.write({ 'top.yaml': 'include: base.yaml\ncluster: a\nhosts: [{ address: 127.0.0.3, brokerId: 9 }, 127.0.0.4]' });
    const cluster = await project.load();
    expect([addressesOf(cluster), cluster.hosts[1]?.ids.kafka]).toEqual([['127.0.0.2', '127.0.0.3', '127.0.0.4'], 9]);
  });

  it('refuses the hosts and the secrets of another cluster', async () => {
    const project = projectWith({
      'top.yaml': `${TOP}envFile: production.env`,
      'staging.yaml': 'include: top.yaml\ncluster: staging\nhosts: [{ address: 127.0.0.9 }]',
    });
    const message = 'belongs to cluster "production", and would also be used for "staging"';
    expect(await project.problems('staging.yaml')).toEqual([`top.yaml:3 hosts[0] ${message}`, `top.yaml:4 envFile ${message}`]);
  });

  it.each<[Files, string]>([
    [{}, 'top.yaml:3'],
    [{ 'top.yaml': TOP.replace(/hosts.*/, ''), 'teams/a.yaml': 'hosts: [127.0.0.1]' }, 'teams/a.yaml:1'],
  ])('refuses to inherit all hosts of another cluster: %j', async (files, place) => {
    const project = projectWith({ ...files, 'staging.yaml': 'include: top.yaml\ncluster: staging' });
    expect(await project.problems('staging.yaml')).toEqual([expect.stringContaining(`${place} hosts belongs to cluster "production"`)]);
  });

  it('follows links to directories with **, but not in a circle', async () => {
    const project = projectWith({ 'top.yaml': TOP.replace('*.yaml', '**/*.yaml'), 'shop/kafka.yaml': 'topics: [{ name: orders }]' });
    symlinkSync('../shop', project.path('teams/shop'));
    symlinkSync('../teams', project.path('shop/teams'));
    expect(declared(await project.load())).toMatchObject([{ name: 'orders' }]);
  });

  it.each<[string, Files]>([
    ['a BOM and CRLF', { 'teams/a.yaml': '\uFEFFtopics:\r\n  - name: orders\r\n' }],
    ['backslashes', { 'top.yaml': TOP.replace('teams/', '.\\teams\\') }],
    ['braces and **', { 'top.yaml': TOP.replace('teams/*.yaml', '**/a.{yml,yaml}') }],
    ['empty files', { 'teams/b.yaml': '---\r\n# Nothing yet\r\n', 'teams/c.yaml': '', 'teams/d.yaml': 'topics: []' }],
    ['the files of editors', { 'teams/.#a.yaml': '[', 'teams/._a.yaml': '\0', 'teams/a.yaml~': '[', 'teams/old.yaml/b.yaml': '[' }],
  ])('accepts %s', async (_, files) => {
    expect(declared(await projectWith({ 'teams/a.yaml': 'topics: [{ name: orders }]', ...files }).load())).toMatchObject([
      { name: 'orders' },
    ]);
  });
});

describe('problems', () => {
  it.each<[Files, string]>([
    [
      {
        'teams/a.yaml': 'topics: [{ name: x }]',
        'teams/b.yaml': 'topics:\n  - name: y\n  - name: x',
        'top.yaml': `${TOP}topics: [{ name: x }]`,
      },
      'teams/b.yaml:3 topics[1] "x" is also declared at teams/a.yaml:1',
    ],
    [
      { 'teams/a.yaml': 'topics: [{ name: y }]', 'teams/b.yaml': 'topics:\n  - name: x\n  - name: x' },
      'teams/b.yaml:3 topics[1].name duplicates topics[0] of teams/b.yaml',
    ],
    [{ 'teams/a.yaml': 'include: [../top.yaml]' }, 'teams/a.yaml:1 include[0] forms a cycle: top.yaml -> teams/a.yaml -> top.yaml'],
    [{ 'top.yaml': TOP.replace('*.yaml', '*.yml') }, 'top.yaml:1 include[1] matches no file in teams'],
    [{ 'teams/new.yml': 'topics: []' }, 'top.yaml:1 include[1] leaves out teams/new.yml only for its extension'],
    [{ 'teams/a.yaml': '\ninclude: base.yaml' }, 'teams/a.yaml:2 include cannot read teams/base.yaml: no such file'],
    [{ 'base.yaml': 'include: [teams]' }, 'base.yaml:1 include[0] cannot read teams: it is a directory'],
    [{ 'base.yaml': 'include: [/dev/zero]' }, 'base.yaml:1 include[0] cannot read /dev/zero: it is not a regular file'],
    [{ 'base.yaml': 'include: [{ path: a }]' }, 'base.yaml:1 include[0] must be a path or a pattern'],
    [{ 'teams/a.yaml': `#${'x'.repeat(1 << 20)}` }, 'top.yaml:1 include[1] with teams/a.yaml, the inventory exceeds 1000 files or 1 MiB'],
    [{ 'teams/a.yaml': Buffer.from('\n# Müller', 'latin1') }, 'teams/a.yaml:2  invalid UTF-8 byte sequence'],
    [{ 'teams/a.yaml': 'topics:\n\t- name: a' }, 'teams/a.yaml:2  invalid YAML: tab used for indentation'],
    [{ 'teams/a.yaml': '- name: a' }, 'teams/a.yaml:1  must be a mapping, not a list'],
    [
      { 'teams/a.yaml': 'topics: { name: a }', 'teams/b.yaml': 'topics: [{ name: b }]' },
      'teams/a.yaml:1 topics must be a list, not a mapping',
    ],
    [
      { 'base.yaml': 'kafka: [{ version: 4.4.0 }]', 'teams/a.yaml': 'kafka: { heap: 1g }' },
      'base.yaml:1 kafka is a list here, but a mapping at teams/a.yaml:1',
    ],
    [
      {
        'teams/a.yaml': 'topics: [{ name: a }]',
        'teams/b.yaml': 'topics:\n  - name: b\n    partitons: 1',
        'top.yaml': `${TOP}topics: [{ name: b }]`,
      },
      'teams/b.yaml:3 topics[0].partitons unknown key',
    ],
  ])('%#: names the file and the line', async (files, problem) => {
    const project = projectWith(files);
    expect(await project.problems()).toEqual([problem]);
    expect(problem).toContain((await project.error()).where.file?.replace(`${project.dir}/`, ''));
  });

  it.each(['- name: a', 'PASSWORD=hunter2'])('says how an included file starts, without quoting %j', async (text) => {
    const error = await projectWith({ 'teams/a.yaml': text }).error();
    expect(error.problems.map(({ hint }) => hint)).toEqual([expect.stringContaining('top-level key')]);
    expect(JSON.stringify(error.toDocument())).not.toContain(text);
  });

  it('advises the including file for one that has no cluster and no hosts', async () => {
    const { message } = await projectWith({ 'teams/a.yaml': 'users: [{ name: shop }]' }).error('teams/a.yaml');
    expect(message).toContain('pass that file with -i');
  });

  it.each([
    ['base.yaml', 1],
    ['top.yaml', 0],
  ])('for an envFile in %s, has %i warnings of shared secrets', async (name, count) => {
    const project = projectWith({ [name]: `${name === 'top.yaml' ? TOP : BASE}envFile: a.env` });
    const { warnings } = await loadInventory(project.path('top.yaml'));
    expect(warnings.filter(({ message }) => message.includes('same secrets'))).toHaveLength(count);
  });

  it('finds a cycle through a link', async () => {
    const project = projectWith({ 'teams/a.yaml': 'include: again/a.yaml' });
    symlinkSync('.', project.path('teams/again'));
    expect(await project.problems()).toEqual([expect.stringContaining('forms a cycle')]);
  });

  it('names the included file in warnings, and in problems that show later', async () => {
    const project = projectWith({
      'teams/a.yaml': '\nusers: [{ name: a, read: [missing], certificate: CN=a }]\ntls: { clientCa: ca.pem }',
    });
    const [top, team] = [project.path('top.yaml'), project.path('teams/a.yaml')];
    expect(formatWarnings(await loadInventory(top))).toContainEqual(expect.stringContaining(`(${team}, line 2)`));
    expect(await locateInventoryKey(top, ['tls', 'clientCa'])).toMatchObject({ file: team, line: 3 });
  });
});

describe('relative paths', () => {
  it('belong to the file that has them, also in a merged entry', async () => {
    const project = projectWith({
      'top.yaml': `${TOP.replace('127.0.0.1', '{ address: 127.0.0.1, roles: [controller, kafka, connect] }')}applications: [{ name: app, files: [own.txt] }]`,
      'teams/a.yaml': `users: [{ name: a, passwordFile: ../secrets/a }, { name: b, passwordFile: /b }]
applications: [{ name: app, type: python, file: app.py, user: a }]
connect: { plugins: [plugins/mine.jar, 'org.example:plugin:1.0'] }
kafka: { bundle: auto }
hooks: { beforeHost: [./drain] }`,
    });
    const { users, applications, connect, software, hooks } = await project.load();
    expect(users).toMatchObject([project.path('secrets/a'), '/b'].map((path) => ({ credential: { source: { path } } })));
    expect(applications?.[0]?.program).toMatchObject({
      main: { path: project.path('teams/app.py') },
      files: [{ path: project.path('own.txt') }],
    });
    expect(connect?.plugins).toMatchObject([
      { sources: [{ location: project.path('teams/plugins/mine.jar') }], position: { file: project.path('teams/a.yaml'), line: 3 } },
      { sources: [{ location: 'org.example:plugin:1.0' }] },
    ]);
    expect([software.kafka.bundle, hooks.declaredIn]).toEqual(['auto', { beforeHost: project.path('teams/a.yaml') }]);
  });

  it('are known for every key that is described as one', () => {
    const keysIn = (schema: unknown, path: readonly string[]): readonly string[] => {
      if (!isObject(schema)) return [];
      const { description, properties, items, additionalProperties, anyOf } = schema;
      return [
        ...(/relative to (the inventory|this one)/.test(String(description)) ? [path.join('.')] : []),
        ...Object.entries(isObject(properties) ? properties : {}).flatMap(([key, inner]) => keysIn(inner, [...path, key])),
        ...[items, additionalProperties].flatMap((inner) => keysIn(inner, [...path, '*'])),
        ...(Array.isArray(anyOf) ? anyOf.flatMap((inner) => keysIn(inner, path)) : []),
      ];
    };
    // The description of a mapping may speak of its keys.
    const isKnown = (key: string): boolean => [...LOCAL_PATHS.keys()].some((path) => `${path}.`.startsWith(`${key}.`));
    const keys = keysIn(inventoryJsonSchema(componentSpecs), []);
    expect([keys.length > 10, keys.filter((key) => !isKnown(key))]).toEqual([true, []]);
  });
});

describe('what reads or copies an inventory', () => {
  it("the editor's schema requires only the names of list entries", () => {
    const required = [...editorSchemaText(componentSpecs).matchAll(/"required": (\[[^\]]*\])/g)].map(([, list = '']) =>
      list.replaceAll(/\s/g, ''),
    );
    expect([...new Set(required)]).toEqual(['["name"]']);
  });

  it("the monitor's copy loads, and has neither the secrets nor a deleted file", async () => {
    const project = new Project({
      'repo/prod/top.yaml': `${TOP.replace('base.yaml', '../base.yaml')}envFile: prod.env`,
      'repo/prod/prod.env': 'A=secret',
      'repo/prod/kafka.lock.json': '{}',
      'repo/base.yaml': BASE,
      'repo/prod/teams/a.yaml': 'users: [{ name: a }]',
      'repo/prod/teams/b.yaml': 'users: [{ name: b }]',
    });
    const save = (): Promise<void> => saveInventory(project.path('repo/prod/top.yaml'), project.path('copy'));
    await save();
    rmSync(project.path('repo/prod/teams/b.yaml'));
    await save();
    expect((await project.load('copy/prod/top.yaml')).users).toMatchObject([{ name: 'a' }]);
    expect(readdirSync(project.path('copy/prod')).toSorted()).toEqual(['kafka.lock.json', 'teams', 'top.yaml']);
  });

  it('a primary finds the standby whose mirror key is in an included file', async () => {
    const project = projectWith({
      'west.yaml':
        'include: [base.yaml, shared/mirror.yaml]\ncluster: west\nhosts: [{ address: 127.0.0.2, roles: [controller, kafka, connect] }]',
      'shared/mirror.yaml': "mirror: { from: ../top.yaml, topics: ['*'] }",
    });
    expect(await inventoriesMirroring({ file: project.path('top.yaml') })).toEqual([project.path('west.yaml')]);
  });

  it.each([
    ['127.0.0.2', '127.0.0.2', '{ address: 127.0.0.2, kafka: { heap: 2g } }'],
    ['two', '{ name: two, address: 127.0.0.2 }', '{ name: two, kafka: { heap: 2g } }'],
  ])('replace edits the files that have host %s', async (from, entry, addition) => {
    const project = projectWith({
      'base.yaml': `${BASE}hosts: [127.0.0.1, ${entry}] # kept`,
      'top.yaml': `include: base.yaml\ncluster: a\nhosts: [${addition}]`,
    });
    const { edits } = await editHostEntry(project.path('top.yaml'), 1, { from, to: '127.0.0.9', ids: { brokerId: 5 } });
    for (const { file, text } of edits ?? []) project.write({ [file.slice(project.dir.length)]: text });
    expect((await project.load()).hosts).toMatchObject([
      { address: '127.0.0.1' },
      { address: '127.0.0.9', ids: { kafka: 5 }, settings: { kafka: { heap: '2g' } } },
    ]);
    expect(readFileSync(project.path('base.yaml'), 'utf8')).toContain('# kept');
  });
});
