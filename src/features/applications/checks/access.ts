// application.access: a program whose client is refused usually keeps running, and does nothing.
import { metadata } from '../../../kafka/live.js';
import type { Finding } from '../../../model/check.js';
import { changes, check, conditional, crit, defineClusterDataSource, facts, ok, ops, remedy, warn } from '../../../model/checks/check.js';
import type { Cluster, HostName } from '../../../model/cluster.js';
import { ANY_APPLICATION, isApplication } from '../../../model/queries/applications.js';
import { formatList } from '../../../util/text.js';
import { ACCESS_READ_MS, readOutputs, readRefusals } from '../live/access.js';
import { findAccessProblem, isStreamsTopic, type AccessEvidence, type FailedWrite } from '../model/access.js';
import { deployedApplicationsOf } from '../plan/deployed.js';

interface HostEvidence extends AccessEvidence {
  /** Read only if a log names an unknown topic, so that the rest can be judged without the brokers. */
  readonly existingTopics: readonly string[];
}

const accessSource = defineClusterDataSource<ReadonlyMap<HostName, HostEvidence>>({
  id: 'applicationAccess',
  what: 'the logs of the applications and the brokers',
  fix: 'Check that the hosts respond, then try again.',
  deadlineMs: 2 * ACCESS_READ_MS,
  read: async (context) => {
    const { resolved, live, reachable } = context;
    const applications = resolved.placed.filter(
      ({ instance }) => isApplication(instance.component) && reachable.includes(instance.host.name),
    );
    if (applications.length === 0) return new Map();
    const refusals = await readRefusals(resolved, live);
    const byHost = new Map(applications.map((placed) => [placed.instance.host.name, placed]));
    const read = await Promise.all([...byHost].map(async ([host, placed]) => [host, await readOutputs(placed, live)] as const));
    const needsTopics = read.some(([, { outputs }]) => [...outputs.values()].some(({ unknownTopics }) => unknownTopics.length > 0));
    const existingTopics = needsTopics ? (await context.once(metadata)).topics.map(({ name }) => name) : [];
    return new Map(read.map(([host, outputs]) => [host, { refusals, existingTopics, ...outputs }]));
  },
});

export const applicationAccess = check({
  id: 'application.access',
  title: 'Applications can use Kafka',
  of: ANY_APPLICATION,
  needs: { facts, evidence: accessSource },
  limits: { recentSeconds: 120 },
  impact: ({ status, value }) => {
    if (status === 'crit') return 'application-denied';
    if (value === 'too-large' || value === 'timed-out' || value === 'fenced') return 'application-cannot-write';
    return value === 'missing-topic' ? 'application-lacks-topic' : null;
  },
  explain:
    "Searches the end of Kafka's logs, and of the application's own. It is critical if an application was denied a group, a " +
    'topic or a transactional id that its user lacks, connects without TLS, or has a client that is too old. It warns if the application connects to an address such as ' +
    'localhost:9092, logs that a topic is unknown which still does not exist, has logged within recentSeconds that a record was too large or has timed out under a quota, keeps logging that its producer is fenced, or has not been restarted since a denial that the inventory has fixed.',
  judge: ({ facts, evidence }, resolved, placed, limits) =>
    deployedApplicationsOf({ ...resolved, placed }, facts).flatMap(({ application, placed: { instance }, service, state }) => {
      const { host, component } = instance;
      const target = `${host.name}/${component}`;
      const ofHost = evidence.get(host.name);
      if (ofHost === undefined) return [];
      // A client that gives up may end its program with exit code 0.
      if ((service?.state !== 'running' && service?.isFinished !== true) || state?.state === 'held')
        return ok(target, null, 'is not using Kafka');
      const problem = findAccessProblem({ application, cluster: resolved.cluster, host }, ofHost);
      const failedWrites = ofHost.outputs.get(application.name)?.failedWrites.filter(({ ageMs }) => ageMs <= limits.recentSeconds * 1000);
      const user = resolved.cluster.users.find(({ name }) => name === application.user);
      if (problem === null)
        return (
          judgeTopics(target, application.name, ofHost) ??
          judgeFencing(target, application.name, failedWrites ?? []) ??
          judgeWrites(target, failedWrites ?? [], user) ??
          ok(target, null, 'no broker has refused it')
        );
      return (problem.kind === 'was-denied' || problem.kind === 'wrong-address' ? warn : crit)(
        target,
        problem.kind,
        problem.message,
        problem.fix,
      );
    }),
});

/** Unlike a refusal, a missing topic fails no launch, because a program may be waiting for it or create it itself. */
function judgeTopics(target: string, name: string, { outputs, existingTopics }: HostEvidence): Finding | null {
  const missing = [...new Set(outputs.get(name)?.unknownTopics)].filter(
    (topic) => !existingTopics.includes(topic) && !isStreamsTopic(topic),
  );
  if (missing.length === 0) return null;
  const message = `uses the ${missing.length === 1 ? 'topic' : 'topics'} ${formatList(missing)}, which Kafka does not have`;
  const fix = remedy`If a name is misspelt, correct it and run ${conditional(ops.launch)}. Otherwise add it to topics in the inventory, and run ${conditional(ops.provision)}.`;
  return warn(target, 'missing-topic', message, fix);
}

const BURST_MS = 5000;

/** Kafka Streams logs one burst of these when a task moves, and then goes on with a new producer. */
function judgeFencing(target: string, name: string, failed: readonly FailedWrite[]): Finding | null {
  const ages = failed.flatMap(({ cause, ageMs }) => (cause === 'fenced' ? [ageMs] : []));
  const [newest, oldest] = [Math.min(...ages), Math.max(...ages)];
  if (ages.length < 3 || (newest > BURST_MS && oldest - newest < BURST_MS)) return null;
  const fix = remedy`Another producer has used its transactional.id, or a transaction has timed out. Give that producer another id, and run ${conditional(changes('fams-ops restart', name))}.`;
  return warn(target, 'fenced', 'keeps logging that its producer is fenced, so its writes fail', fix);
}

/** Without a quota, a timeout follows from an outage, which other checks report. */
function judgeWrites(target: string, failed: readonly FailedWrite[], user: Cluster['users'][number] | undefined): Finding | null {
  if (failed.some(({ cause }) => cause === 'too-large')) {
    const fix = remedy`Send smaller records, or raise max.message.bytes of the topic in the inventory and run ${conditional(ops.provision)}. The producer has a limit of its own, too.`;
    return warn(target, 'too-large', 'logs that its records are too large, so they are not in Kafka', fix);
  }
  if (!failed.some(({ cause }) => cause === 'timed-out') || user?.quota === undefined) return null;
  const fix = remedy`Unless Kafka was down, raise the quota of the user ${user.name} and run ${conditional(ops.provision)}, or make the program send less.`;
  return warn(target, 'timed-out', 'logs that its records have timed out, as they do above its quota', fix);
}
