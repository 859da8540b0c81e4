// Random edits, password changes and killed runs of provision. At every moment, each deployed connector has its secret on every worker, and
// that secret has been accepted by the database. Nothing is removed without a request, and a run that succeeds leaves nothing to do.
// No task runs with a config that has been replaced.
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { ConnectModel, connectorNamed, resolvedWith } from '../../support/connect/connect-model.js';
import { renderConnectorConfig } from '../../../src/features/connect/model/connector-config.js';

/** One name is a prefix of another. */
const NAMES = ['db', 'db-2', 'db.x'];
const PASSWORDS = ['first', 'second', 'third'];

const declaration = fc.record({
  name: fc.constantFrom(...NAMES),
  state: fc.constantFrom('running', 'paused', 'stopped'),
  extra: fc.dictionary(fc.constantFrom('a', 'b'), fc.constantFrom('1', ''), { noNullPrototype: true }),
});

const run = fc.record({
  declared: fc.uniqueArray(declaration, { selector: ({ name }) => name }),
  toRemove: fc.subarray(NAMES),
  inDatabase: fc.constantFrom(...PASSWORDS),
  variable: fc.constantFrom('right', 'right', 'unset', ...PASSWORDS),
  changesLeft: fc.option(fc.nat(12), { nil: Infinity, freq: 2 }),
});

afterEach(() => vi.unstubAllEnvs());

it('keeps every connector usable, and converges', async () => {
  let succeeded = 0;
  const history = fc.property(fc.array(run, { minLength: 1, maxLength: 8 }), async (runs) => {
    const model = new ConnectModel();
    const accepted = new Set<string | undefined>();
    const violations: string[] = [];
    model.onChange = () => {
      for (const [name, { config }] of model.connectors)
        if (!model.passwordsOf(config).every((password) => accepted.has(password))) violations.push(name);
    };
    for (const { declared, toRemove, inDatabase, variable, changesLeft } of runs) {
      const connectors = declared.map(({ name, state, extra }) =>
        connectorNamed(name, { state, secretsEnv: { password: 'MODEL_PASSWORD' }, config: { 'connector.class': 'Source', ...extra } }),
      );
      const kept = [...model.connectors.keys()].filter((name) => !toRemove.includes(name) || declared.some((one) => one.name === name));
      accepted.add(inDatabase);
      Object.assign(model, { password: inDatabase, changesLeft });
      vi.stubEnv('MODEL_PASSWORD', variable === 'unset' ? undefined : variable === 'right' ? inDatabase : variable);
      let isDone = await model.provision(connectors, toRemove);
      if (!isDone && variable === 'right') {
        model.changesLeft = Infinity;
        expect((isDone = await model.provision(connectors, toRemove))).toBe(true);
      }
      expect([violations, model.ranOutdated]).toEqual([[], []]);
      expect([...model.connectors.keys()]).toEqual(expect.arrayContaining(kept));
      if (!isDone) continue;
      succeeded += 1;
      const again = await model.plan(connectors, toRemove);
      expect([...again.secrets.actions, ...again.connectors.actions]).toEqual([]);
      expect([...model.connectors.keys()].toSorted()).toEqual([...new Set([...kept, ...declared.map(({ name }) => name)])].toSorted());
      for (const { name, state, extra } of declared) {
        const { config = {}, state: deployedState } = model.connectors.get(name) ?? {};
        expect([deployedState, config['a'], config['b']]).toEqual([state, extra.a, extra.b]);
        if (variable === 'right') expect(model.passwordsOf(config)).toEqual([inDatabase, inDatabase]);
      }
    }
  });
  await fc.assert(history, { seed: 51, numRuns: 150 });
  expect(succeeded).toBeGreaterThan(150);
});

const CLASS_NAMES = ['io.debezium.connector.postgresql.PostgresConnector', 'PostgresConnector', 'Postgres'];

it.each(CLASS_NAMES)('advises dropping the replication slot of a removed %s, unless a renamed connector uses it', async (name) => {
  const config = { 'connector.class': name, 'database.hostname': 'db.test' };
  const model = new ConnectModel();
  model.connectors.set('old', {
    config: renderConnectorConfig(connectorNamed('old', { config }), new Map(), resolvedWith([]).cluster),
    state: 'running',
  });
  const notesOf = async (hostname: string, toRemove: readonly string[]): Promise<string> =>
    (await model.plan([connectorNamed('new', { config: { ...config, 'database.hostname': hostname } })], toRemove)).notes.join();
  expect(await notesOf('db.test', ['old'])).not.toContain('pg_drop_replication_slot');
  expect(await notesOf('other.test', ['old'])).toContain("pg_drop_replication_slot('debezium')");
});
