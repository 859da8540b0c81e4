// Mutants of the cluster lock and of Ctrl-C handling.
import type { Mutant } from './mutant.js';

const STAGES = 'apply/apply-stages.ts';
const LOCK = 'apply/lock.ts';
const ROLLS = ['roll', 'restart'] as const;

/** Acquires the lock with these options overridden. */
const acquiredWith = (options: string): Mutant['functions'] => ({
  acquireLock: `(places, holder, options) => original(places, holder, { ...options, ${options} })`,
});
/** Runs a stage with a signal that never aborts. */
const IGNORE_ABORT = '(stage, context, ledger) => original(stage, { ...context, signal: new AbortController().signal }, ledger)';

export const LOCKING: readonly Mutant[] = [
  // The lock.
  {
    name: 'the lock is not acquired',
    file: LOCK,
    functions: { acquireAll: '(places) => ({ acquired: places, others: [], errors: [] })' },
    reported: /the lock is held on only 0 hosts/,
  },
  {
    name: 'the lock is released immediately',
    file: LOCK,
    functions: {
      acquireLock: `async (...args) => {
        const lock = await original(...args);
        await lock.release();
        return lock;
      }`,
    },
    reported: /the lock is held on only 0 hosts/,
  },
  {
    name: 'the lock is released before the final verification',
    file: 'run/reconcile/reconcile.ts',
    functions: {
      reconcile: `async (run, reconciler, flags) => {
        const finish = await original(run, { ...reconciler, finish: (...args) => () => reconciler.finish(...args) }, flags);
        return finish();
      }`,
    },
    reported: /final verification: the lock is held on only 0 hosts/,
  },
  {
    name: 'the lock is never released',
    file: LOCK,
    functions: { acquireLock: 'async (...args) => Object.assign(await original(...args), { release: () => Promise.resolve() })' },
    reported: /exited without releasing the lock/,
  },
  {
    name: 'one host is enough for the lock',
    file: LOCK,
    functions: acquiredWith('members: 1'),
    chapters: ['lock race'],
    reported: /the lock is held on only \d hosts|change hosts at the same time/,
  },
  {
    name: 'a lock is stale after a second',
    file: LOCK,
    functions: acquiredWith('staleSeconds: 1'),
    reported: /the lock is held on only \d hosts|change hosts at the same time/,
  },
  {
    name: 'the holder sends no heartbeats',
    file: LOCK,
    functions: acquiredWith('heartbeatMs: 500_000'),
    reported: /the lock is held on only \d hosts|change hosts at the same time/,
    chapters: ['roll', 'restart'],
  },
  {
    name: 'the lock of a live holder is taken over',
    file: LOCK,
    functions: acquiredWith('isDead: () => Promise.resolve(true)'),
    reported: /the lock is held on only \d hosts|change hosts at the same time/,
  },
  {
    name: 'the lock of a dead local holder is not taken over',
    file: LOCK,
    functions: acquiredWith('isDead: () => Promise.resolve(false)'),
    // The message depends on which run hits the lock first.
    reported: /dead local holder was not taken over|is locked by \w+ \d+ on desk/,
  },
  // Ctrl-C.
  {
    name: 'a parallel stage continues after Ctrl-C',
    file: STAGES,
    functions: { applyInParallel: IGNORE_ABORT },
    reported: /started after Ctrl-C/,
  },
  {
    name: 'a rolling restart continues after Ctrl-C',
    file: STAGES,
    functions: { applySerially: IGNORE_ABORT },
    reported: /started after Ctrl-C/,
    chapters: ROLLS,
  },
];
