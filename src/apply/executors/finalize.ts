// Raises the cluster's feature levels.
import { catchAsFailedResult, runUntilFirstFailure, type ExecutorsByKind } from './executor.js';

export const finalizeExecutor: ExecutorsByKind['finalize'] = {
  run: (actions, { cluster: { admin } }) =>
    runUntilFirstFailure(actions, ({ levels }) =>
      catchAsFailedResult(async () => {
        if (admin.features === null) throw new Error('this cluster has no feature levels');
        await admin.features.finalize(levels);
        return { result: 'changed' };
      }),
    ),
};
