// Changes cluster-wide settings: dynamic configs and feature levels.
import { waitUntil } from '../wait.js';
import { sequentialExecutor } from './executor.js';

/** Changes normally propagate from the controllers to the brokers within milliseconds. */
const PROPAGATION_MS = 30_000;

export const clusterSettingExecutor = sequentialExecutor<'cluster-setting'>(async ({ key, value }, { cluster }) => {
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
});

export const finalizeExecutor = sequentialExecutor<'finalize'>(async ({ levels }, { cluster: { admin } }) => {
  if (admin.features === null) throw new Error('this cluster has no feature levels');
  await admin.features.finalize(levels);
  return { result: 'changed' };
});
