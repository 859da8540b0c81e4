// Tells the producer's samples from real events, and whether a deployed producer sends any.
import type { HostName } from '../../../model/cluster.js';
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

/** The hosts whose producer is installed with samples for the inventory's topic, whatever the inventory now says about them. */
export const sampleHostsOf = (resolved: ResolvedCluster, facts: FactsByHost): readonly HostName[] =>
  placedInstancesOf(resolved, PRODUCER_JOB).flatMap(({ instance: { host }, layout }) => {
    const config = facts.get(host.name)?.files[layout.files.find(({ path }) => path.endsWith(`/${PRODUCER_CONFIG_FILE}`))?.path ?? ''];
    const lines = config?.kind === 'file' ? (config.text ?? '').split('\n') : [];
    const hasTopic = lines.includes(`topic=${resolved.cluster.streaming.producer.topic}`);
    return hasTopic && lines.some((line) => /^messages\.max=[1-9]/.test(line)) ? [host.name] : [];
  });

export const isSendingSamples = (resolved: ResolvedCluster, facts: FactsByHost): boolean =>
  sampleHostsOf(resolved, facts).some((host) => isServiceActive(facts.get(host)?.services[PRODUCER_JOB]));
