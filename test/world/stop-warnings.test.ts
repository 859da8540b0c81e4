// Stopping part of the cluster warns about the risks, prompts on a terminal, and is refused without one. Covers both generations.
import { describe, expect, it } from 'vitest';
import { AppError } from '../../src/errors/app-error.js';
import { reconcile } from '../../src/run/reconcile/reconcile.js';
import { successOutcome, type FlowOptions } from '../../src/run/options.js';
import { decideServiceActions } from '../../src/flows/services.js';
import type { ComponentName } from '../../src/model/cluster.js';
import type { RiskName } from '../../src/model/plan/action.js';
import { runToEnd, LIMIT_MS } from './postconditions.js';
import { Simulation } from './simulation.js';
import { Operator } from './operator.js';
import { simulatedRun } from './simulated-run.js';
import { generatePki } from './pki.js';
import { requested } from './commands.js';

interface StopCase {
  /** Host indexes: those already stopped, and those in --limit. */
  readonly off?: readonly number[];
  readonly limit?: readonly number[];
  readonly components?: readonly ComponentName[];
  /** The answer to the prompt; omit for no terminal. */
  readonly answer?: boolean;
  readonly allow?: readonly RiskName[];
}

describe.each([
  ['three', 'zookeeper'],
  ['kraft', 'controller'],
] as const)('stop on the cluster "%s"', (shape, quorumRole) => {
  async function stop({ off = [], limit = [], components = [], answer, allow = [] }: StopCase) {
    await generatePki();
    const sim = new Simulation(shape, 1);
    const { world, cluster } = sim;
    const names = (indexes: readonly number[]) => cluster.hosts.filter((_, i) => indexes.includes(i)).map(({ name }) => name);
    await sim.begin();
    await runToEnd(world, sim.attempt(requested('provision'), 'alice'));
    if (off.length > 0) await runToEnd(world, sim.attempt(requested('stop', { limit: names(off) }), 'alice'));
    await sim.passTime(60_000);
    const request = { verb: 'stop', limit: names(limit), components } as const;
    const run = simulatedRun(new Operator(world, cluster, requested('stop', request), { name: 'bob' }));
    const output = { warnings: '', questions: 0 };
    const options: FlowOptions = {
      ...run.options,
      sink: (event) => {
        if (event.kind === 'note') output.warnings += `${event.text}\n`;
      },
      questions: {
        ...run.options.questions,
        interactive: answer !== undefined,
        confirm: () => {
          output.questions += 1;
          return Promise.resolve(answer === true);
        },
      },
    };
    const reconciler = { decide: decideServiceActions(request), finish: () => successOutcome(cluster.name, {}) };
    const ending = reconcile({ ...run, options }, reconciler, { allow, planOnly: false }).then(
      () => 'done',
      (error: unknown) => (error instanceof AppError ? error.code : String(error)),
    );
    const ended = await world.time.run(ending, LIMIT_MS);
    const running = cluster.hosts.filter(({ name }) => world.machine(name).processOf(quorumRole) !== null).length;
    return { ...output, ended, running };
  }

  it('does not warn if the cluster can spare the host, or if everything is stopped', async () => {
    expect(await stop({ limit: [2], answer: false })).toEqual({ warnings: '', questions: 0, ended: 'done', running: 2 });
    expect(await stop({ answer: false })).toEqual({ warnings: '', questions: 0, ended: 'done', running: 0 });
  });

  it('is refused without a terminal, unless it stops every broker', async () => {
    expect(await stop({ off: [1], limit: [2] })).toMatchObject({ ended: 'RISK_REFUSED', running: 2 });
    expect(await stop({ components: [quorumRole] })).toMatchObject({ ended: 'RISK_REFUSED', running: 3 });
    expect(await stop({ components: ['kafka'] })).toMatchObject({ ended: 'done' });
  });

  it('warns once of the risks that were accepted', async () => {
    const { warnings, ...rest } = await stop({ off: [1], limit: [2], allow: ['min-isr', 'quorum'] });
    expect(warnings).toMatch(
      new RegExp(`^warning: stopping kafka .* min-isr: .*\nwarning: stopping ${quorumRole} .* quorum: .*only 1 of 3.*\n$`),
    );
    expect(rest).toEqual({ questions: 0, ended: 'done', running: 1 });
  });

  it.each<[string, StopCase, object]>([
    ['no', { answer: false }, { questions: 1, ended: 'RISK_REFUSED', running: 2 }],
    ['yes', { answer: true }, { questions: 1, ended: 'done', running: 1 }],
    ['--allow', { answer: false, allow: ['min-isr', 'quorum'] }, { questions: 0, ended: 'done', running: 1 }],
  ])('on a terminal: %s', async (_, given, outcome) => {
    expect(await stop({ off: [1], limit: [2], ...given })).toMatchObject(outcome);
  });

  it.each<[ComponentName, string]>([
    ['kafka', 'risks downtime'],
    [quorumRole, 'risks quorum'],
  ])('names the risk of "stop %s"', async (component, risk) => {
    expect((await stop({ components: [component] })).warnings).toContain(risk);
  });
});
