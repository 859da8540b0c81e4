// The work of the monitor's child processes. None of it changes the cluster.
import { createInterface } from 'node:readline';
import { toAppError } from '../../../errors/app-error.js';
import type { FlowOptions } from '../../../run/options.js';
import { send, sendHeartbeat } from '../live/send.js';
import { killGroup, stepSchema, STOP_MS, type Step } from '../live/steps.js';
import type { StepError } from '../model/state.js';
import { envFileVariablesOf } from '../live/variables.js';
import { activeEnvFileOf } from '../../../model/queries/secrets.js';

export async function performStep(options: FlowOptions): Promise<{ readonly value: object } | { readonly error: StepError }> {
  const input = createInterface({ input: process.stdin });
  let step: Step | undefined;
  input.on('close', () => {
    // The loop has ended, so it cannot record that a message was accepted, and its next start would repeat it.
    killGroup(process.pid, step?.kind === 'message' ? 'SIGKILL' : 'SIGINT');
    setTimeout(() => killGroup(process.pid, 'SIGKILL'), STOP_MS);
  });
  const request = await new Promise<string>((resolve) => input.once('line', resolve));
  try {
    step = stepSchema.parse(JSON.parse(request));
    return { value: await perform(step, { ...options, sink: () => undefined }) };
  } catch (thrown) {
    const { code, message, causes, problems, todo } = toAppError(thrown);
    const errors = problems.filter(({ severity }) => severity === 'error').slice(0, 3);
    const details = [
      ...causes.map((cause) => cause.message),
      ...errors.map(
        (one) =>
          `${one.file === options.inventory ? 'Line' : `${one.file}, line`} ${one.line}: ${one.path} ${one.message}. ${one.hint ?? ''}`,
      ),
    ];
    const update =
      code === 'INVENTORY_INVALID' ? ["If the inventory is for a later release, update fams-ops on the monitor's machine."] : [];
    return {
      error: {
        code,
        message: [message, ...details].join(' '),
        remedy: [...new Set([...causes.flatMap((cause) => cause.todo), ...todo, ...update])].join(' '),
      },
    };
  }
}

async function perform(step: Step, options: FlowOptions): Promise<object> {
  switch (step.kind) {
    case 'settings': {
      const { cluster, settings } = await (await import('./check.js')).loadMonitored(options);
      return { cluster: cluster.name, settings, envFile: activeEnvFileOf(cluster), secrets: await envFileVariablesOf(cluster) };
    }
    case 'check':
      return (await import('./check.js')).checkOnce(step.skip, options);
    case 'message':
      return { accepted: (await send(step.receiver, step.message, options.env)).map(({ id }) => id) };
    case 'heartbeat':
      return sendHeartbeat(step.variable, options.env).then(() => ({}));
    case 'backup':
      return (await import('./backup-steps.js')).backUp(step, options);
    case 'off-site':
      return (await import('./backup-steps.js')).copyOffSite(step, options);
  }
}
