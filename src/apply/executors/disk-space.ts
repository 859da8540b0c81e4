// Frees and reserves space in data directories. A script that changes one first checks the directory's identity file.
import { concatRemoteScripts, loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { DataDir } from '../../model/component.js';
import type { SegmentDeletion } from '../../model/plan/action.js';
import { RESERVE_FILE } from '../../model/queries/disks.js';
import { metadataOf } from '../../model/queries/topics.js';
import { pluralize } from '../../util/text.js';
import { pendingOnError, waitUntil } from '../wait.js';
import { sequentialExecutor, type ExecutorContext } from './executor.js';
import { runScriptStep } from './script-results.js';

const DEADLINE_MS = 600_000;

const ownDirArgs = ({ path, record }: Pick<DataDir, 'path' | 'record'>): readonly string[] => [
  path,
  record.cluster,
  record.component,
  String(record.id),
];

export const diskReserveExecutor = sequentialExecutor<'disk-reserve', ExecutorContext>(({ dir, kb, leaveKb }, context) =>
  runScriptStep(context, `resize the disk reserve in ${dir.path}`, {
    scripts: ['placing', 'own-data-dir', 'disk-reserve'],
    args: [...ownDirArgs(dir), RESERVE_FILE, String(kb), String(leaveKb)],
    deadlineMs: DEADLINE_MS,
  }),
);

const DELETION_SCRIPTS = ['placing', 'own-data-dir', 'segments-delete'];

const deletionArgs = ({ dir, replicas }: SegmentDeletion, base: string): readonly string[] => [
  ...ownDirArgs(dir),
  base,
  ...replicas.flatMap(({ name, keepFrom, activeBytes = 0 }) => [name, keepFrom ?? 'nothing', String(activeBytes)]),
];

export const segmentsDeleteExecutor = sequentialExecutor<'segments-delete', ExecutorContext>(({ dir, replicas }, context) =>
  runScriptStep(context, `delete segments in ${dir.path}`, {
    scripts: DELETION_SCRIPTS,
    args: deletionArgs({ dir, replicas }, context.base),
    deadlineMs: DEADLINE_MS,
  }),
);

export const segmentsRestartExecutor = sequentialExecutor<'segments-restart', ExecutorContext>((action, context) => {
  const lists = action.deletions.map((deletion) => deletionArgs(deletion, context.base)).flatMap((args) => [String(args.length), ...args]);
  return runScriptStep(context, 'restart the broker with free space', {
    scripts: ['detached'],
    args: [loadRemoteScript('segments-restart'), context.base, action.component, concatRemoteScripts(...DELETION_SCRIPTS), ...lists],
    deadlineMs: action.stopMs + DEADLINE_MS,
  });
});

/** By default, a broker checks the retention 30 s after its start, and then every 5 minutes. */
const EXPIRY_MS = 360_000;
const REQUEST_MS = 20_000;

/** Gives up without an error, so that the temporary topic configs are removed. The final checks report a disk that is still full. */
export const segmentsExpireExecutor = sequentialExecutor<'segments-expire'>(async ({ host, paths }, { session, cluster }) => {
  const began = cluster.clock.now();
  await waitUntil({
    ...cluster,
    waitsFor: `the retention check of the broker on ${host}`,
    deadlineMs: EXPIRY_MS + 2 * REQUEST_MS,
    todo: ['Run the same command again.'],
    poll: async () => {
      const outcome = await session.run(loadRemoteScript('segments-left'), paths, { deadlineMs: REQUEST_MS });
      const left = Number(requireScriptSuccess(session, outcome, 'look for expired segments').stdout);
      return {
        done: left === 0,
        giveUp: cluster.clock.now() - began > EXPIRY_MS,
        detail: `${pluralize(left, 'replica')} with expired segments`,
      };
    },
  });
  return { result: 'ok' };
});

const QUORUM_MS = 120_000;

export const topicMetadataExecutor = sequentialExecutor<'topic-metadata'>(async ({ topic, change }, { cluster }) => {
  const admin = cluster.admin.viaControllers ?? cluster.admin;
  await waitUntil({
    ...cluster,
    waitsFor: `the metadata quorum to change ${topic}`,
    deadlineMs: QUORUM_MS,
    todo: ['Run "fams-ops verify" to see what is wrong with the quorum, then run the same command again.'],
    poll: pendingOnError(async () => {
      // An interrupted run may have deleted the topic. The topic-delete action that follows reports any other refusal.
      if (change === null) await admin.deleteTopics([topic]);
      const [error] = change === null ? [] : await admin.alterTopics([{ name: topic, change }], metadataOf([], []));
      return { done: !error, detail: error?.message ?? 'changed' };
    }),
  });
  return { result: 'changed' };
});
