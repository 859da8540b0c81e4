// Mutants of the guards that bootstrap and preserve a single KRaft cluster.
import type { Mutant } from './mutant.js';

const FORMAT = 'kafka/kraft/plan/format.ts';

export const CONTROLLERS: readonly Mutant[] = [
  {
    name: 'a Kafka 4 cluster is never bootstrapped',
    file: FORMAT,
    functions: { needsQuorumBootstrap: '() => false' },
    reported: /failed without any fault|did not converge/,
    shape: 'kraft',
  },
  {
    name: 'a cluster is bootstrapped although a controller was not inspected',
    file: FORMAT,
    functions: { checkSafeToBootstrap: '() => []' },
    reported: /second cluster|another cluster|acknowledged records were lost|did not converge/,
    shape: 'kraft',
  },
  {
    name: 'each run generates its own cluster id',
    file: 'kafka/kraft/security/pki.ts',
    functions: { deployedPki: '(...args) => ({ ...original(...args), clusterId: null })' },
    reported: /second cluster|another cluster|failed without any fault|did not converge|is not a no-op/,
    shape: 'kraft',
  },
  {
    name: 'a controller counts as ready before it follows the active controller',
    file: 'kafka/kraft/quorum/live/voters.ts',
    functions: { voterHealthProblem: '() => null' },
    reported: /before controller .* was observed to be ready|is unavailable/,
    shape: 'kraft',
    chapters: ['restart', 'roll'],
  },
];
