// The operations and faults that --connect adds.
import { z } from 'zod';
import type { Random } from '../../world/random.js';
import { SoakCluster } from '../cluster.js';
import type { Fault, PlannedFault } from '../faults.js';
import { provision, type Operation } from '../operations.js';
import { SOURCE_RELEASES, type End } from './inventory.js';
import type { Pipeline } from './pipeline.js';

const changeSecret: Operation = (state) => ({
  title: 'change the password of the databases',
  commands: [{ ...provision(state, 8), prepare: ({ pipeline }) => pipeline.changePassword() }],
});

const changePlugin: Operation = (state) => {
  const [newer, older] = SOURCE_RELEASES;
  const next = { ...state, sourceRelease: state.sourceRelease === newer ? older : newer };
  const confirm = async ({ cli }: SoakCluster): Promise<void> => {
    z.object({ version: z.literal(next.sourceRelease) }).parse((await cli.run('connectors', 'show', 'source')).result);
  };
  return {
    title: `change the source's plugin to ${next.sourceRelease}`,
    commands: [{ ...provision(next, 12), prepare: (cluster) => cluster.downloadSoftware(), confirm }],
  };
};

export const PIPELINE_OPERATIONS = { secret: changeSecret, plugin: changePlugin } as const satisfies Record<string, Operation>;

const NOTHING_TO_HEAL = (): Promise<void> => Promise.resolve();

const inPipeline =
  (inject: (pipeline: Pipeline) => ReturnType<PlannedFault['inject']>): PlannedFault['inject'] =>
  (site) => {
    if (!(site instanceof SoakCluster)) throw new Error(`${site.name} has no pipeline`);
    return inject(site.pipeline);
  };

/** Most outages outlast the two minutes within which they must be reported. */
const outageOf = (random: Random): { readonly end: End; readonly seconds: number } => ({
  end: random.pick(['source', 'sink']),
  seconds: random.chance(0.3) ? random.between(5, 60) : random.between(150, 180),
});

const stopDatabase: Fault = (_target, random) => {
  const { end, seconds } = outageOf(random);
  const inject = inPipeline(async ({ servers }) => {
    await servers[end].stop();
    return () => servers[end].start();
  });
  return { title: `stop the database of the ${end}`, seconds, inject };
};

const freezeDatabase: Fault = (_target, random) => {
  const { end, seconds } = outageOf(random);
  // The connector has no session while its task restarts.
  const inject = inPipeline(({ servers }) => servers[end].freezeSessions("usename = 'pipeline'").catch(() => null));
  return { title: `freeze the database sessions of the ${end}`, seconds, inject };
};

const slowDatabase: Fault = (_target, random) => ({
  title: 'slow down the database of the sink',
  seconds: random.between(30, 120),
  inject: inPipeline(async (pipeline) => {
    await pipeline.sql(
      'sink',
      `CREATE FUNCTION delay() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.3); RETURN NEW; END';
       CREATE TRIGGER delay BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION delay()`,
    );
    return () => pipeline.sql('sink', 'DROP FUNCTION delay CASCADE');
  }),
});

const largeRecord: Fault = () => ({
  title: 'insert a row of 2 MB',
  seconds: 0,
  inject: inPipeline(async (pipeline) => {
    await pipeline.sql('source', "INSERT INTO orders (item) SELECT string_agg(md5(random()::text), '') FROM generate_series(1, 65536)");
    return NOTHING_TO_HEAL;
  }),
});

const malformedRecord: Fault = () => ({
  title: 'write a record that is not JSON',
  seconds: 0,
  inject: inPipeline(async (pipeline) => ((await pipeline.writeMalformedRecord()) ? NOTHING_TO_HEAL : null)),
});

export const PIPELINE_FAULTS = {
  'database-down': stopDatabase,
  'database-frozen': freezeDatabase,
  'database-slow': slowDatabase,
  'large-record': largeRecord,
  'malformed-record': malformedRecord,
} as const satisfies Record<string, Fault>;
