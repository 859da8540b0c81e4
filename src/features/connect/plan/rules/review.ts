// Applies every rule to the connectors of the inventory.
import { AppError, type InventoryProblem } from '../../../../errors/app-error.js';
import { formatProblem } from '../../../../inventory/text/problems.js';
import { pluralize } from '../../../../util/text.js';
import { sharedResources } from './claims.js';
import { clientsWithoutTls, replacedConnections, secretsUnderConfig, unknownProviders, latestOffsetReset } from './config.js';
import type { ConnectorRule, RuleInputs } from './rule.js';
import { deadLetterTopic, expiringState, lostState, missingSinkTopics, sourceTopics, unreadableSinkTopics } from './topics.js';

const RULES: readonly ConnectorRule[] = [
  secretsUnderConfig,
  unknownProviders,
  clientsWithoutTls,
  replacedConnections,
  latestOffsetReset,
  sharedResources,
  sourceTopics,
  missingSinkTopics,
  unreadableSinkTopics,
  deadLetterTopic,
  expiringState,
  lostState,
];

export interface ConnectorReview {
  readonly refusals: readonly AppError[];
  readonly notes: readonly string[];
}

export function reviewConnectors(inputs: RuleInputs): ConnectorReview {
  const { file: topFile, connect } = inputs.cluster;
  const all = (connect?.connectors ?? []).flatMap((connector) =>
    RULES.flatMap((rule) => rule(connector, inputs)).map(({ key, ...problem }) => ({
      file: topFile,
      ...(connector.positions[key] ?? connector.position),
      path: `connector ${connector.name}: ${key}`,
      ...problem,
    })),
  );
  const problems: readonly InventoryProblem[] = all.filter(({ severity }) => severity === 'error');
  const refusalAt = ({ file, line, column }: InventoryProblem): AppError =>
    new AppError('INVENTORY_INVALID', `The connectors in the inventory have ${pluralize(problems.length, 'problem')}.`, {
      where: { file, line, column },
      todo: ['Fix the problems above, then run the command again.'],
      problems,
    });
  return {
    refusals: problems.slice(0, 1).map(refusalAt),
    notes: all.flatMap((problem) =>
      problem.severity === 'warning' ? [`warning: ${formatProblem(problem, topFile)}. ${problem.hint}`] : [],
    ),
  };
}
