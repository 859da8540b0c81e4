import * as Flags from '@oclif/core/flags';
import { DEFAULT_KAFKA_RELEASE } from '../kafka/index.js';
import type { RollingRestartOptions } from '../run/reconcile/pacing.js';
import type { RiskName } from '../model/plan/action.js';

const RISKS: readonly RiskName[] = ['downtime', 'min-isr', 'quorum', 'data-loss', 'programs', 'older-release'];
const PROVISION_RISKS: readonly RiskName[] = [...RISKS, 'unblock-writes'];
const ALL_RISKS: readonly RiskName[] = [...PROVISION_RISKS, 'split-brain'];

export const commaSeparated = { delimiter: ',', multiple: true, multipleNonGreedy: true } as const;

const allowFlagFor = (risks: readonly RiskName[], shown = risks) =>
  Flags.string({
    multiple: true,
    multipleNonGreedy: true,
    options: [...risks],
    helpValue: 'RISK',
    summary: `Accept a risk by name: ${shown.join(', ')}. Can be repeated.`,
  });

export const allowRiskFlag = allowFlagFor(RISKS);
export const allowProvisionRiskFlag = allowFlagFor(PROVISION_RISKS);

/** Accepts all risks, as released commands do, but lists in the help only those that the command can raise. */
export const allowFlagShowing = (...shown: readonly RiskName[]) => allowFlagFor(RISKS, shown);

export const withoutHostsFlag = Flags.string({
  ...commaSeparated,
  helpValue: 'HOST,',
  summary: 'Continue without these hosts if they are unreachable. They count as down in safety checks.',
});

export const listAllChangesFlag = Flags.boolean({
  summary: 'List every change and note instead of summarizing similar ones. A plan also shows the diffs.',
});

export const DEFAULT_INVENTORY = 'inventory/fams.yaml';

/** Returns the inventory path to pass with -i in suggested commands, or null for the default path. */
export const nonDefaultInventoryPath = (inventory: string): string | null => (inventory === DEFAULT_INVENTORY ? null : inventory);

/** Narrows the type only: oclif has already validated the names. */
export const toRiskNames = (names: readonly string[] | undefined): readonly RiskName[] => ALL_RISKS.filter((risk) => names?.includes(risk));

export const rollingRestartFlags = {
  pause: Flags.boolean({ summary: 'Prompt before each restart. Answering "no" stops the run cleanly.' }),
  step: Flags.boolean({ summary: 'Stop after one restart. The next run continues with the next host.' }),
};

export const rollingRestartOptionsOf = ({ pause, step }: Readonly<Record<'pause' | 'step', boolean>>): RollingRestartOptions => ({
  pause,
  step,
});

export const kafkaVersionFlag = Flags.string({
  helpValue: 'RELEASE',
  summary: `Kafka version to install; 4 selects the latest supported 4.x release. Default: ${DEFAULT_KAFKA_RELEASE.version}.`,
});

export const topicPatternsFlag = Flags.string({
  ...commaSeparated,
  helpValue: 'PATTERN,',
  summary: 'Only these topics. * matches any text.',
});

export const excludedTopicsFlag = Flags.string({ ...commaSeparated, helpValue: 'PATTERN,', summary: 'Leave these topics out.' });

/** The flags that name a cluster which fams-ops does not manage. */
export const externalClusterFlags = (purpose: string) => ({
  'bootstrap-server': Flags.string({
    helpValue: 'HOST:PORT',
    summary: `${purpose} (Kafka 0.8.2, or 2.1 and later).`,
  }),
  'command-config': Flags.string({
    helpValue: 'FILE',
    dependsOn: ['bootstrap-server'],
    summary: 'Java client properties for TLS and SASL.',
  }),
  zookeeper: Flags.string({
    helpValue: 'HOST:PORT',
    dependsOn: ['bootstrap-server'],
    summary: 'ZooKeeper of a Kafka 0.8 cluster, for its groups and topic configs.',
  }),
});

/** Variant of --allow for the commands whose only risk is data-loss. */
export const allowDataLossFlag = (summary: string) =>
  Flags.string({ multiple: true, multipleNonGreedy: true, options: ['data-loss'], helpValue: 'data-loss', summary });

/** oclif has no optional flag values, so this turns `--watch` into `--watch=10`, unless the next argument matches `isValue`. */
export function withDefaultFlagValue(argv: readonly string[], flag: string, fallback: string, isValue: RegExp): string[] {
  return argv.map((arg, i) => (arg === flag && !isValue.test(argv[i + 1] ?? '') ? `${flag}=${fallback}` : arg));
}
