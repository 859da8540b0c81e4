// Sets a cluster-wide dynamic config.
import { waitUntil } from '../wait.js';
import { runUntilFirstFailure, catchAsFailedResult, type ExecutorsByKind } from './executor.js';

/** Changes normally propagate from the controllers to the brokers within milliseconds. */
const PROPAGATION_MS = 30_000;

export const clusterSettingExecutor: ExecutorsByKind['cluster-setting'] = {
  run: (actions, { cluster }) =>
    runUntilFirstFailure(actions, ({ key, value }) =>
      catchAsFailedResult(async () => {
        await cluster.admin.setClusterConfig(key, value);
        await waitUntil({
          ...cluster,
          waitsFor: `the new ${key} to be applied on all brokers`,
          deadlineMs: PROPAGATION_MS,
          todo: ['Run "fams-ops plan" to see the remaining differences.'],
          poll: async () => {
            const current = (await cluster.admin.metadata()).settings?.[key];
            return { done: current === value, detail: `${key} is ${current ?? 'not set'}` };
          },
        });
        return { result: 'changed' };
      }),
    ),
};
