import type { Finding } from '../../../../model/check.js';
import type { ZooKeeperStatus } from '../../../../model/observed.js';
import type { PlacedInstance } from '../../../../model/resolved.js';
import { unknown, remedy, forHost, reads } from '../../../../model/checks/check.js';
import { noZkServerFinding, zkCommandRefusedFinding } from './unavailable.js';

interface MntrStats {
  readonly host: string;
  /** `n1/zookeeper` */
  readonly target: string;
  /** Returns a numeric `mntr` value, or NaN if it is missing. */
  readonly metric: (key: string) => number;
}

/** Returns one result per server that is serving requests. The status is unknown if the server does not report one of `keys`. */
export function evaluateZkMntrStats(
  statuses: ReadonlyMap<string, ZooKeeperStatus>,
  placed: readonly PlacedInstance[],
  keys: readonly string[],
  judge: (statistics: MntrStats) => Finding,
): readonly Finding[] {
  const findings = placed.flatMap(({ instance }): readonly Finding[] => {
    const host = instance.host.name;
    const answers = statuses.get(host);
    if (answers === undefined || (answers.mode === null && answers.refused.length === 0)) return [];
    const target = `${host}/zookeeper`;
    const metric = (key: string): number => Number(answers.mntr[key] ?? NaN);
    const missing = keys.filter((key) => Number.isNaN(metric(key)));
    if (missing.length === 0) return [judge({ host, target, metric })];
    const fix = remedy`Query it manually with ${forHost(host, reads('echo mntr | nc', instance.host.address, String(instance.settings.ports['client'])))}.`;
    return [zkCommandRefusedFinding(host, answers, 'mntr') ?? unknown(target, `does not report ${missing.join(', ')}`, fix)];
  });
  if (findings.length > 0 || statuses.size === 0) return findings;
  return [noZkServerFinding];
}
