// Warns that the producer's samples are counted together with the lines of a feed.
import { placedInstancesOf } from '../../../../model/queries/instances.js';
import { PRODUCER_JOB } from '../../../../model/queries/jobs.js';
import type { ClusterObservation } from '../../../../run/observe.js';
import { isServiceActive } from '../../../../service-files/actions.js';
import { PRODUCER_CONFIG_FILE } from '../../producer/spec.js';

/** A producer that is only stopped counts too, because the next `launch` starts it. */
export function samplesWarningOf({ resolved, facts }: ClusterObservation): string | null {
  const warning = (todo: string): string =>
    `Warning: the producer's samples go to the same topic. To turn them off, ${todo}run "fams-ops launch" and "fams-ops hot reset".`;
  if (resolved.cluster.streaming.producer.messages[1] > 0) return warning('set streaming.producer.samples to false, then ');
  const isSending = placedInstancesOf(resolved, PRODUCER_JOB).some(({ instance, layout }) => {
    const host = facts.get(instance.host.name);
    const config = host?.files[layout.files.find(({ path }) => path.endsWith(`/${PRODUCER_CONFIG_FILE}`))?.path ?? ''];
    return isServiceActive(host?.services[PRODUCER_JOB]) && config?.kind === 'file' && /^messages\.max=[1-9]/m.test(config.text ?? '');
  });
  return isSending ? warning('') : null;
}
