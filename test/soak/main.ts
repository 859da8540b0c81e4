// Command-line entry point. See `npm run soak -- --help`.
import { randomInt } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { bedAvailable } from '../support/bed/bed.js';
import { describeAnomaly } from './checker.js';
import { checkAfterLoss } from './lose-records.js';
import { describeStep, type SoakRun } from './run.js';
import {
  APPLICATION_OPERATION_NAMES,
  FAULT_NAMES,
  OPERATION_NAMES,
  PIPELINE_FAULT_NAMES,
  PIPELINE_OPERATION_NAMES,
  scheduleOf,
} from './schedule.js';
import { Soak } from './soak.js';
import { PAIR_OPERATION_NAMES, pairStepsOf } from './standby/schedule.js';
import { PairSoak } from './standby/soak.js';

const HELP = `npm run soak -- [--seed N] [--minutes M]   runs random operations and faults on a Kafka 4 cluster (default: a random seed, 10 minutes)
  --steps N               stops after N steps
  --operations NAME,...   only these of: ${OPERATION_NAMES.join(', ')}
  --faults NAME,...       only these of: ${FAULT_NAMES.join(', ')}
  --connect               also copies a PostgreSQL table with Kafka Connect, and adds the operations ${PIPELINE_OPERATION_NAMES.join(', ')} and the faults ${PIPELINE_FAULT_NAMES.join(', ')}
  --applications          also runs a PySpark application, and adds the operations ${APPLICATION_OPERATION_NAMES.join(', ')}; not with --connect
  --standby               runs a primary and its standby instead, with the application and these operations: ${PAIR_OPERATION_NAMES.join(', ')}
  --monitor               also runs the monitor, and judges its messages, backups and memory
  --lose-records          then destroys records, to show that the checker fails
  --list                  prints the steps without running them`;

const print = (line: string): void => void process.stdout.write(`${line}\n`);

const namesFrom = <T extends string>(names: readonly T[]): z.ZodType<readonly T[]> =>
  z.preprocess((list) => (typeof list === 'string' ? list.split(',') : names), z.array(z.enum(names)));

const commonSchema = z.object({
  seed: z.coerce.number().int().nonnegative().default(randomInt(1_000_000)),
  minutes: z.coerce.number().positive().default(10),
  steps: z.coerce.number().int().nonnegative().optional(),
  faults: namesFrom(FAULT_NAMES),
  monitor: z.boolean().default(false),
  list: z.boolean().default(false),
  help: z.boolean().default(false),
});
const clusterSchema = commonSchema.extend({
  standby: z.undefined().optional(),
  operations: namesFrom(OPERATION_NAMES),
  'lose-records': z.boolean().default(false),
  connect: z.boolean().default(false),
  applications: z.literal(false, '--applications cannot be combined with --connect').default(false),
});
const CONNECT_OPERATION_NAMES = [...OPERATION_NAMES, ...PIPELINE_OPERATION_NAMES];
const CONNECT_FAULT_NAMES = [...FAULT_NAMES, ...PIPELINE_FAULT_NAMES];
const connectSchema = clusterSchema.extend({ operations: namesFrom(CONNECT_OPERATION_NAMES), faults: namesFrom(CONNECT_FAULT_NAMES) });
const WITH_APPLICATION_NAMES = [...OPERATION_NAMES, ...APPLICATION_OPERATION_NAMES];
const applicationsSchema = clusterSchema.extend({ applications: z.literal(true), operations: namesFrom(WITH_APPLICATION_NAMES) });
const pairSchema = commonSchema
  .extend({ standby: z.literal(true), applications: z.literal(true).default(true), operations: namesFrom(PAIR_OPERATION_NAMES) })
  .strict();
type Options = z.infer<typeof connectSchema | typeof applicationsSchema | typeof pairSchema>;

function parseOptions(): Options | string {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
  try {
    const { values } = parseArgs({
      options: {
        seed: text,
        minutes: text,
        steps: text,
        operations: text,
        faults: text,
        connect: flag,
        applications: flag,
        standby: flag,
        monitor: flag,
        'lose-records': flag,
        list: flag,
        help: flag,
      },
    });
    const singleSchema = values.connect === true ? connectSchema : values.applications === true ? applicationsSchema : clusterSchema;
    const schema = values.standby === true ? pairSchema : singleSchema;
    return schema.parse({ operations: undefined, faults: undefined, ...values });
  } catch (error) {
    return error instanceof z.ZodError ? z.prettifyError(error) : String(error);
  }
}

/** The flag that selects the kind of run, and its default operations and faults. */
function modeOf(options: Options): { readonly flag: string; readonly operations: readonly string[]; readonly faults: readonly string[] } {
  if (options.standby) return { flag: ' --standby', operations: PAIR_OPERATION_NAMES, faults: FAULT_NAMES };
  if (options.connect) return { flag: ' --connect', operations: CONNECT_OPERATION_NAMES, faults: CONNECT_FAULT_NAMES };
  if (options.applications) return { flag: ' --applications', operations: WITH_APPLICATION_NAMES, faults: FAULT_NAMES };
  return { flag: '', operations: OPERATION_NAMES, faults: FAULT_NAMES };
}

function tally(names: readonly string[]): string {
  const counts = [...new Set(names)].toSorted().map((name) => `${name} ${names.filter((other) => other === name).length}`);
  return counts.join(', ') || 'none';
}

/** @returns whether the run passed */
async function soakOnce(options: Options): Promise<boolean> {
  const reportDir = fileURLToPath(new URL(`../../reports/soak/seed-${options.seed}`, import.meta.url));
  const soak: SoakRun = await (options.standby
    ? PairSoak.boot({ ...options, reportDir, print })
    : Soak.boot({ ...options, reportDir, print }));
  const problems: string[] = [];
  const attempt = async (part: () => Promise<unknown>): Promise<void> => {
    try {
      await part();
    } catch (error) {
      problems.push(error instanceof Error ? error.message : String(error));
    }
  };
  await attempt(async () => {
    await soak.provision();
    await soak.run(options.minutes, options.steps);
  });
  await attempt(async () => problems.push(...((await soak.monitor?.stop()) ?? [])));
  // Also after a step has failed, because it may have lost records too.
  await attempt(async () => problems.push(...(await soak.check())));
  if (soak instanceof Soak && 'lose-records' in options && options['lose-records'])
    await attempt(async () => problems.push(...(await checkAfterLoss(soak)).map(describeAnomaly)));
  if (problems.length > 0) await attempt(() => soak.saveAllLogs());
  await soak.stop();

  soak.log(`operations: ${tally(soak.history.map(({ step }) => step.operation.name))}`);
  soak.log(`faults: ${tally(soak.history.filter(({ isInjected }) => isInjected).map(({ step }) => step.fault.name))}`);
  soak.log(`remedies: ${tally(soak.remediesRun)}`);
  for (const problem of problems) soak.log(`FAILED: ${problem}`);
  if (problems.length === 0) soak.log('passed');
  else {
    const only = (flag: string, chosen: readonly string[], all: readonly string[]): string =>
      chosen.join() === all.join() ? '' : ` --${flag} ${chosen.join()}`;
    const { flag, operations, faults } = modeOf(options);
    const filters =
      only('operations', options.operations, operations) +
      only('faults', options.faults, faults) +
      flag +
      (options.monitor ? ' --monitor' : '');
    print(
      `Logs: ${reportDir}\nRepeat: npm run soak -- --seed ${options.seed} --minutes ${2 * options.minutes} --steps ${soak.history.length}${filters}`,
    );
  }
  return problems.length === 0;
}

async function main(): Promise<number> {
  const options = parseOptions();
  if (typeof options === 'string') {
    print(`${options}\n\n${HELP}`);
    return 2;
  }
  if (options.help) {
    print(HELP);
    return 0;
  }
  if (options.list) {
    const steps = options.standby ? pairStepsOf(options) : scheduleOf(options).steps;
    print(`seed ${options.seed}`);
    for (let number = 1; number <= (options.steps ?? 20); number++) print(`step ${number}: ${describeStep(steps.next().value)}`);
    return 0;
  }
  const available = bedAvailable();
  if (available.ok) return (await soakOnce(options)) ? 0 : 1;
  print(`Cannot run the soak: ${available.reason}`);
  return 2;
}

process.exitCode = await main();
