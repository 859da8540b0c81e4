// Tells the producer's samples from real events, and whether a deployed producer sends any.
import type { FactsByHost } from '../../../model/facts.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { PRODUCER_JOB } from '../../../model/queries/jobs.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { PRODUCER_CONFIG_FILE } from './spec.js';

/** As EventGenerator.java writes it. */
export const isSample = (record: string): boolean => /^page\d+\|\d+\|\d+\.\d{4}\|(?:-1|0|1)$/.test(record);

/** JSON, a line of an access log, or the article's format. A test message such as `hello` is none. */
export const isRealEvent = (record: string): boolean => /^\s*\{|\b(?:GET|POST|HEAD)\b|^(?:[^|]*\|){3}/.test(record) && !isSample(record);

/** Whether a running producer sends samples to the inventory's topic, whatever the inventory now says about them. */
export const isSendingSamples = (resolved: ResolvedCluster, facts: FactsByHost): boolean =>
  placedInstancesOf(resolved, PRODUCER_JOB).some(({ instance, layout }) => {
    const host = facts.get(instance.host.name);
    const config = host?.files[layout.files.find(({ path }) => path.endsWith(`/${PRODUCER_CONFIG_FILE}`))?.path ?? ''];
    const lines = config?.kind === 'file' ? (config.text ?? '').split('\n') : [];
    return (
      isServiceActive(host?.services[PRODUCER_JOB]) &&
      lines.includes(`topic=${resolved.cluster.streaming.producer.topic}`) &&
      lines.some((line) => /^messages\.max=[1-9]/.test(line))
    );
  });
