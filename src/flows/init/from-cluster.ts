// init --bootstrap-server: writes an inventory for new hosts with the topics and users of a running cluster.
import { existsSync } from 'node:fs';
import { AppError } from '../../errors/app-error.js';
import { adoptCluster } from '../../inventory/adopt/render.js';
import { parseSshTargets } from '../../inventory/targets.js';
import { kafkaGenerationOf, resolveKafkaVersion } from '../../kafka/index.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { withProgressMessage } from '../../run/phase.js';
import { cannotCreateError, init, type InitResult, type InitSettings } from '../init.js';
import { surveyCluster, type SurveyOptions } from './survey.js';

/** Exits with 3 if something could not be read. Throws like `init` and `surveyCluster`. */
export async function initFromCluster(
  addresses: readonly string[],
  settings: InitSettings,
  source: SurveyOptions,
  { inventory, sink, signal }: Pick<FlowOptions, 'inventory' | 'sink' | 'signal'>,
): Promise<Outcome<InitResult>> {
  const kafka = resolveKafkaVersion(settings.kafka ?? '4');
  if (!kafkaGenerationOf(kafka).supports.acls)
    throw new AppError('USAGE', `--bootstrap-server cannot write an inventory for Kafka ${kafka}.`, {
      todo: ['Omit --kafka, or pass --kafka 4.'],
    });
  const brokers = parseSshTargets(addresses).length;
  if (existsSync(inventory)) throw cannotCreateError(inventory, true);
  const survey = await withProgressMessage(sink, `Reading ${source.bootstrapServer}`, () => surveyCluster(source, signal));
  const adopted = adoptCluster(survey, brokers, kafka);
  const { cluster, result } = await init(addresses, inventory, { ...settings, kafka, streaming: settings.streaming ?? false }, adopted);
  const isComplete = survey.unread.length === 0;
  const read = { bootstrapServer: source.bootstrapServer, ...adopted.counts, isComplete, differences: adopted.differences };
  return { cluster, ok: isComplete, exitCode: isComplete ? 0 : 3, result: { ...result, source: read } };
}
