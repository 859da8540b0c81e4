// Mutants of the inputs to a plan: observations, ids and identity files.
import type { Mutant } from './mutant.js';

const RECONCILE = 'run/reconcile/reconcile.ts';
const OBSERVE = 'run/observe.ts';
const SCOPE = 'run/scope.ts';
const RESTART = 'service-files/restart.ts';
const IDS = 'plan/resolve/ids.ts';
const DELETION = 'apply/executors/topic-delete.ts';

export const DECISIONS: readonly Mutant[] = [
  // Observations and scope.
  {
    name: 'the observation from before the lock is reused',
    file: RECONCILE,
    functions: {
      reconcile: `(run, reconciler, flags) => {
        let seen;
        return original({ ...run, observe: (options) => (seen ??= run.observe(options)) }, reconciler, flags);
      }`,
    },
    reported: /the facts of .* were not read under the lock/,
  },
  {
    name: 'the cluster is observed again under the lock, but the earlier plan is applied',
    file: RECONCILE,
    functions: {
      decide: `async (observation, run, reconciler, probing) => {
        const decided = await original(observation, run, reconciler, probing);
        if (probing) reconciler.first = decided;
        return run.hasChanged ? decided : reconciler.first;
      }`,
    },
    reported: /started although the service is up to date/,
    chapters: ['overtaken'],
  },
  {
    name: 'a host without facts is ignored',
    file: OBSERVE,
    functions: { requireAllHostFacts: '() => undefined' },
    reported: /were not read under the lock/,
  },
  {
    name: 'the facts of one host are used for another',
    file: OBSERVE,
    functions: {
      readAllFacts: `async (reads) => {
        const { facts, factErrors } = await original(reads);
        const last = reads.reachable.at(-1);
        return { facts: new Map([...facts].map(([host, value]) => [last ?? host, value])), factErrors };
      }`,
    },
    reported: /failed without any fault|did not converge|different files than planned|not on a host/,
  },
  {
    name: '--limit is ignored',
    file: SCOPE,
    functions: { applyHostLimit: '(stages) => original(stages, [])' },
    reported: /is not on a host of --limit/,
    chapters: ['roll'],
  },
  {
    name: 'component arguments are ignored',
    file: SCOPE,
    functions: { hostAndComponentFilter: '(limit) => original(limit, [])' },
    reported: /was not selected/,
    chapters: ['restart kafka', 'stop kafka'],
  },
  {
    name: 'changed files do not trigger a restart',
    file: RESTART,
    functions: {
      restartReason: `(service, placed, host) => {
        const layout = { ...placed.layout, service: { ...placed.layout.service, fingerprint: service.fingerprint } };
        return original(service, { ...placed, layout }, host);
      }`,
    },
    reported: /is running with outdated files/,
    chapters: ['roll'],
  },
  {
    name: 'every run restarts the services',
    file: RESTART,
    functions: { restartReason: "() => 'it is running'" },
    reported: /started although the service is up to date|is not a no-op|did not converge/,
  },
  {
    name: 'the second run writes a file again',
    file: 'plan/prepare.ts',
    functions: { fileActions: '(placed, file, facts) => original(placed, file, { ...facts, files: {} })' },
    reported: /is not a no-op/,
  },
  // Identities and data.
  {
    name: "every id is taken from the first host's identity file",
    file: IDS,
    functions: {
      assignNodeIds: `(cluster, spec, known) => {
        const [first] = known.records.values();
        return original(cluster, spec, first ? { ...known, records: new Map(cluster.hosts.map(({ name }) => [name, first])) } : known);
      }`,
    },
    reported: /is set twice|did not converge|starts as/,
  },
  {
    name: "each id is taken from the next host's identity file",
    file: IDS,
    functions: {
      assignNodeIds: `(cluster, spec, known) => {
        const names = cluster.hosts.filter(({ roles }) => roles.includes(spec.name)).map(({ name }) => name);
        const neighbours = names.map((name, i) => [name, known.records.get(names[(i + 1) % names.length])]);
        return original(cluster, spec, { ...known, records: new Map(neighbours.filter(([, record]) => record)) });
      }`,
    },
    reported: /starts as|whose identity record is|did not converge/,
  },
  {
    name: 'recorded ids are ignored',
    file: IDS,
    functions: {
      assignNodeIds:
        '(cluster, spec, known) => original(cluster, spec, { ...known, records: new Map(), deployed: new Map(), fromRosters: new Map() })',
    },
    reported: /had id \d+ but starts as \d+|whose identity record is|did not converge/,
    chapters: ['roll'],
  },
  {
    name: 'the identity files of one host are read for all hosts',
    file: IDS,
    functions: {
      readNodeIdentities: `(resolved, spec, facts) => {
        const [first] = facts.values();
        return original(resolved, spec, new Map([...facts.keys()].map((host) => [host, first])));
      }`,
    },
    reported: /both claim to be|starts as|did not converge/,
  },
  {
    name: 'unmanaged directories are not refused',
    file: 'plan/refusals/refusals.ts',
    functions: { deployRefusals: '() => []' },
    reported: /unmanaged directory in log\.dirs was accepted/,
    chapters: ['foreign'],
  },
  {
    name: 'data is removed without --data',
    file: 'plan/removal.ts',
    functions: { planDirectoryRemoval: '(resolved, facts) => original(resolved, facts, true)' },
    reported: /should not have been removed/,
    chapters: ['destroy'],
  },
  {
    name: 'data is removed although the other replicas fell behind while its broker stopped',
    file: 'plan/data-loss.ts',
    functions: { withDataLossRisks: '(...args) => original(...args).map(({ late, before, ...stage }) => stage)' },
    reported: /was the last in-sync replica/,
    chapters: ['destroy --data'],
  },
  // Topic deletion.
  {
    name: 'a topic that is only marked is reported as deleted',
    file: DELETION,
    functions: { waitForDeletion: '() => Promise.resolve()' },
    reported: /was reported as deleted, but the controller still has it/,
    chapters: ['topics delete'],
  },
  {
    name: 'a topic is reported as deleted although an offline broker has a replica',
    file: DELETION,
    functions: {
      pollDeletion: `async (...args) => {
        const seen = await original(...args);
        return { ...seen, done: seen.done || seen.giveUp === true };
      }`,
    },
    reported: /was reported as deleted, but the controller still has it/,
    chapters: ['topics delete'],
  },
  {
    name: 'what should run is inferred from what is installed',
    file: 'plan/deployment-record.ts',
    functions: {
      deploymentRecordOf: `(cluster, facts) => {
        const record = original(cluster, facts);
        const isInstalled = ({ host, component }) => (facts.get(host)?.services[component]?.state ?? 'absent') !== 'absent';
        return { ...record, deployments: record.deployments.filter(isInstalled) };
      }`,
    },
    chapters: ['health'],
    reported: /^healthy .*although .* is down/,
  },
];
