// The first line of `verify`, of an alert and of the dashboard: what users notice, then what is down.
// Invariant: it says that clients are not affected only if the leaders, the ISRs and the test writes were all read, and show that.
import type { CheckReport } from '../../model/check.js';
import type { Impact, ImpactKind } from '../../model/impact.js';
import { groupBy } from '../../util/collections.js';
import { healthVerdictOf } from '../verdict.js';
import { situationOf, type Effect, type HostLoss, type Observation, type Situation } from './effects.js';
import { are, CLIENT_WORDINGS, isUrgentImpact, RISK_WORDINGS, WORKLOAD_WORDINGS, type Wording } from './wording.js';

const MAX_CLAUSES = 3;

const UNKNOWN_CLIENTS: readonly ImpactKind[] = [
  'clients-unknown',
  'clients-unchecked',
  'unreachable-from-here',
  'all-unreachable-from-here',
];

const RISKS: readonly ImpactKind[] = ['no-spare', 'disk-at-risk', 'data-at-risk'];

/** The kinds that add nothing beside the key. */
const IMPLIED: Readonly<Partial<Record<ImpactKind, readonly ImpactKind[]>>> = {
  'kafka-down': ['writes-fail', 'test-writes-fail', 'broker-unusable', 'group-behind', ...RISKS, ...UNKNOWN_CLIENTS],
  'writes-fail': ['test-writes-fail', 'group-behind', ...RISKS, ...UNKNOWN_CLIENTS],
  'test-writes-fail': UNKNOWN_CLIENTS,
  'broker-unusable': ['test-writes-fail', ...UNKNOWN_CLIENTS],
  'clients-unknown': ['clients-unchecked', 'unreachable-from-here', 'all-unreachable-from-here'],
  'primary-unknown': ['standby-unknown'],
  'connect-down': ['connector-failed', 'connector-behind', 'connector-unknown'],
  'standby-incomplete': ['standby-behind', 'standby-unknown'],
  'hot-list-waits': ['hot-list-late'],
  'hot-list-stale': ['hot-list-waits', 'hot-list-unknown', 'hot-list-late', 'hot-list-input', 'hot-list-malformed', 'hot-list-site'],
};

export function impactOf(reports: readonly CheckReport[], observation: Observation): Impact {
  if (healthVerdictOf(reports).status === 'ok') return { headline: 'the cluster is healthy.', isUrgent: false };
  const situation = situationOf(reports, observation);
  if (!situation.isAnyHostReachable)
    return { headline: 'whether clients are affected is unknown. No host can be reached from this machine.', isUrgent: true };
  const effects = withoutImplied(situation.effects);
  const clients = clausesOf(CLIENT_WORDINGS, effects, situation);
  const workloads = clausesOf(WORKLOAD_WORDINGS, effects, situation);
  const [risk] = clausesOf(RISK_WORDINGS, effects, situation);
  const failing = [...clients, ...workloads, ...(clients.length > 0 && risk !== undefined ? [risk] : [])];
  const shown = [...failing.slice(0, MAX_CLAUSES), ...(failing.length > MAX_CLAUSES ? ['more findings follow'] : [])];
  const notAffected = `clients are not affected${risk === undefined ? '' : `, but ${risk}`}`;
  const ofKafka = situation.isKafkaHealthy && risk === undefined ? 'Kafka is healthy' : `Kafka's other ${notAffected}`;
  const sentences = [
    ...(failing.length === 0 ? [notAffected] : [shown.join('; '), ...(clients.length === 0 ? [ofKafka] : [])]),
    ...describeDown(situation),
  ];
  return { headline: `${sentences.join('. ')}.`, isUrgent: effects.some(({ kind }) => isUrgentImpact(kind)) };
}

const KINDS = Object.keys(WORKLOAD_WORDINGS);

/** The same for all instances of an application. */
const subjectOf = ({ kind, target }: Effect): string => (kind.startsWith('application-') ? (target.split('/')[1] ?? target) : target);

/** An application or a connector is named once, with the worst that is known of it. */
function withoutImplied(effects: readonly Effect[]): readonly Effect[] {
  const implied = new Set([...new Set(effects.map(({ kind }) => kind))].flatMap((kind) => IMPLIED[kind] ?? []));
  const left = effects.filter(({ kind }) => !implied.has(kind));
  const isNamed = ({ kind }: Effect): boolean => kind.startsWith('application-') || kind.startsWith('connector-');
  const worstFirst = left.filter(isNamed).toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
  return [...left.filter((effect) => !isNamed(effect)), ...[...groupBy(worstFirst, subjectOf).values()].map(([worst]) => worst)];
}

function clausesOf(wordings: Readonly<Record<string, Wording>>, effects: readonly Effect[], situation: Situation): readonly string[] {
  const isOnlyQuorumLost = situation.areTestWritesPassing && effects.some(({ kind }) => kind === 'no-quorum');
  return Object.entries(wordings).flatMap(([kind, { text }]) => {
    const targets = effects.filter((effect) => effect.kind === kind).map(({ target }) => target);
    if (targets.length === 0) return [];
    if (kind === 'clients-unknown' && isOnlyQuorumLost) return ['test writes still succeed, but no leader can be elected'];
    return [kind === 'writes-fail' && situation.hasOfflinePartitions ? `${text(targets)}, and so do some reads` : text(targets)];
  });
}

const HOST_STATES: Readonly<Record<HostLoss, string>> = { down: 'down', unreachable: 'unreachable', up: 'not reachable over SSH' };

function describeDown({ lostHosts, cutOffHosts, downServices }: Situation): readonly string[] {
  const ofHosts = [...groupBy([...lostHosts], ([, loss]) => loss)].map(([loss, hosts]) =>
    are(
      hosts.map(([host]) => host),
      HOST_STATES[loss],
    ),
  );
  const ofLinks = cutOffHosts.length === 0 ? [] : [are(cutOffHosts, 'cut off from another host')];
  return [...ofHosts, ...ofLinks, ...(downServices.length === 0 ? [] : [are(downServices, 'down')])];
}
