// Builders for a check, its findings and its data sources. `check` infers the types of the inputs and limits.
import type {
  Check,
  Finding,
  FindingOutcome,
  CheckContext,
  CheckReport,
  ClusterEvidenceSource,
  HostEvidenceSource,
  EvidenceSource,
  Remedy,
  RemedyOrText,
  EvidenceReadContext,
} from '../check.js';
import type { HostName, ComponentName } from '../cluster.js';
import type { ImpactKind } from '../impact.js';
import type { PlacedInstance, ResolvedCluster } from '../resolved.js';
import type { ReadResult } from '../observed.js';
import { conditional, NO_REMEDY, ops, remedy, toRemedy } from './remedy.js';
import type { HostFacts, FactsByHost } from '../facts.js';

export * from './remedy.js';

type Needs = Readonly<Record<string, EvidenceSource>>;

/** A check's input: for each per-host data source, its values by host (if readable); for each cluster-wide one, a single value. */
export type CheckInputs<N extends Needs> = {
  readonly [K in keyof N]: N[K] extends HostEvidenceSource<infer T>
    ? ReadonlyMap<HostName, T>
    : N[K] extends ClusterEvidenceSource<infer T>
      ? T
      : never;
};

interface Definition<N extends Needs, L extends Check['limits']>
  extends
    Pick<Check, 'id' | 'title' | 'explain'>,
    Partial<Pick<Check, 'phase' | 'of' | 'subject' | 'dependsOn' | 'slow' | 'needsExtraReads' | 'transient' | 'failsInOutage'>>,
    Partial<Pick<Check, 'impact' | 'showsDown' | 'disturbedBy' | 'alerts'>> {
  /** The data sources that the check reads, under the names by which `judge` receives them. */
  readonly needs: N;
  readonly limits?: L;
  judge(inputs: CheckInputs<N>, resolved: ResolvedCluster, placed: readonly PlacedInstance[], limits: L): readonly Finding[];
}

/** Defines a check. By default it judges a running cluster, applies to all hosts, has no limits, depends on no other check and is not slow. */
export function check<const N extends Needs, L extends Check['limits']>({ needs, ...definition }: Definition<N, L>): Check {
  return {
    phase: 'running',
    of: 'hosts',
    limits: {},
    subject: 'cluster',
    dependsOn: [],
    slow: false,
    needsExtraReads: false,
    transient: false,
    failsInOutage: false,
    impact: {},
    showsDown: () => false,
    disturbedBy: [],
    alerts: true,
    ...definition,
    needs: Object.values(needs),
    judge: (context) => {
      const inputs = collectInputs(needs, context);
      if (!isComplete(needs, inputs)) throw new Error('the check was run without all of its sources');
      const limits = Object.assign({}, definition.limits, context.resolved.cluster.thresholds[definition.id]);
      return definition.judge(inputs, context.resolved, context.placed, limits);
    },
  };
}

/** Collects a check's inputs, omitting the data sources and hosts that could not be read. */
function collectInputs(needs: Needs, { evidence, hosts }: CheckContext): Readonly<Record<string, unknown>> {
  return Object.fromEntries(
    Object.entries(needs).flatMap(([name, source]): readonly (readonly [string, unknown])[] => {
      if (source.kind === 'host') return [[name, valuesOf(evidence.hosts(source), hosts)]];
      const read = evidence.cluster(source);
      return read.ok ? [[name, read.value]] : [];
    }),
  );
}

const valuesOf = (reads: ReadonlyMap<HostName, ReadResult<unknown>>, hosts: readonly HostName[]): ReadonlyMap<HostName, unknown> =>
  new Map(
    hosts.flatMap((host) => {
      const read = reads.get(host);
      return read?.ok === true ? [[host, read.value] as const] : [];
    }),
  );

/** Whether all required inputs are present. Their types need no check, because each data source determines its value's type. */
const isComplete = <N extends Needs>(needs: N, inputs: Readonly<Record<string, unknown>>): inputs is CheckInputs<N> =>
  Object.keys(needs).every((name) => Object.hasOwn(inputs, name));

type Value = Finding['value'];

export const CLUSTER_FINDING_TARGET = 'cluster';

/** The message for a check that `--only` excludes. */
export const CHECK_NOT_SELECTED_MESSAGE = 'not selected';

export const findingKey = ({ id, target }: Pick<CheckReport, 'id' | 'target'>): string => `${id} ${target}`;

export const impactOfFinding = ({ impact }: Pick<Check, 'impact'>, problem: FindingOutcome): ImpactKind | null =>
  typeof impact === 'function' ? impact(problem) : (impact[problem.status] ?? null);

/** For a check that warns of each node that has left the cluster. A node that hangs still has its process. */
export const isMissingNode = ({ target, status }: FindingOutcome): boolean => status === 'warn' && target.includes('/');

const findingWith =
  (status: Finding['status']) =>
  (target: string, value: Value, message: string, fix: RemedyOrText): Finding => ({ target, status, value, message, ...toRemedy(fix) });

/** A passing check result with a recommendation, which is shown to the user but does not affect the overall status. */
export const okFindingWithAdvice = findingWith('ok');
export const ok = (target: string, value: Value, message: string): Finding => okFindingWithAdvice(target, value, message, NO_REMEDY);
/** Is reported as skipped. Use it where nothing is wrong or unreadable, but the check has had nothing to compare. */
export const notCompared = (target: string, message: string): Finding => ({ ...ok(target, null, message), isSkipped: true });
export const warn = findingWith('warn');
export const crit = findingWith('crit');
/** A check result with status `unknown`. Use only when a response arrived but lacks the required value. */
export const unknown = (target: string, message: string, fix: RemedyOrText): Finding => findingWith('unknown')(target, null, message, fix);

/** The remedy for a service that is not working, whether or not its process is running. */
export const restartRemedy = (component: ComponentName, host: HostName): Remedy =>
  remedy`Check ${ops.logs(component, host)}. To restart it, run ${conditional(ops.restart(component, host))}.`;

const causedBy = (id: string): string => ` (caused by ${id}`;

/** Appends the root cause to a message, with the id of the check that reports it. */
export const appendRootCause = (message: string, id: string, cause: string): string => `${message}${causedBy(id)}: ${cause})`;

/** Shortens the appended cause to the check id, for views that already show the cause. */
export const abbreviateRootCause = (message: string, id: string): string =>
  message.includes(causedBy(id)) ? `${message.slice(0, message.lastIndexOf(causedBy(id)))}${causedBy(id)})` : message;

/** Marks a finding as fully explained by an outage on these hosts. */
export const attributeToHostOutage = (hosts: readonly HostName[], finding: Finding): Finding =>
  hosts.length === 0 || finding.status === 'ok' ? finding : { ...finding, causedByHosts: hosts };

/** Marks a finding as the reason why these services (`host/component`) fail, if they do. */
export const asRootCause = (services: readonly string[], finding: Finding): Finding =>
  services.length === 0 || finding.status === 'ok' ? finding : { ...finding, explains: services };

/**
 * Marks a mere difference from the inventory, which is skipped if the inventory is an old one.
 * @param declared the entries that it is about. It is still reported if the newer inventory is known to have them unchanged
 */
export const asDrift = (finding: Finding, declared: Finding['drift'] = {}): Finding =>
  finding.status === 'ok' ? finding : { ...finding, drift: declared };

type Optional<S> = Partial<Pick<HostEvidenceSource<unknown>, 'round' | 'notBeforeMs' | 'maxAgeMs'>> & S;

/** Defines a data source for checks that is read from every host, or from every host with a given role. */
export const defineHostDataSource = <T>(
  source: Optional<Pick<HostEvidenceSource<T>, 'id' | 'what' | 'fix' | 'deadlineMs' | 'read'>> &
    Partial<Pick<HostEvidenceSource<T>, 'of' | 'inSinglePass' | 'shouldReread'>>,
): HostEvidenceSource<T> => ({ kind: 'host', of: null, round: 0, notBeforeMs: 0, maxAgeMs: 0, shouldReread: () => false, ...source });

export const defineClusterDataSource = <T>(
  source: Optional<Pick<ClusterEvidenceSource<T>, 'id' | 'what' | 'fix' | 'deadlineMs' | 'read' | 'repeats'>>,
): ClusterEvidenceSource<T> => ({ kind: 'cluster', round: 0, notBeforeMs: 0, maxAgeMs: 0, ...source });

/** Connection time per host; available even if nothing else can be read. */
export const sshLoginTimeSource = defineHostDataSource<{ readonly ms: number }>({
  id: 'reach',
  what: 'the host',
  fix: (host) => `Check that ${host} is up and that you can log in to it with ssh.`,
  deadlineMs: 1000,
  read: (host, { loginMs }) => Promise.resolve({ ms: loginMs.get(host) ?? 0 }),
});

export const brokenShellRemedy = (host: HostName): string => `Log in to ${host} and check that /bin/sh and coreutils work.`;

export const unreadableLogRemedy = (host: HostName): string => `Check that the SSH user can read the broker's log on ${host}.`;

/** Long enough for two attempts to run the script that collects host facts, even if both time out. */
const FACTS_TIMEOUT_MS = 125_000;

export const facts = defineHostDataSource<HostFacts>({
  id: 'facts',
  what: 'the host facts',
  fix: brokenShellRemedy,
  deadlineMs: FACTS_TIMEOUT_MS,
  read: (host, context) => context.readFacts(host),
});

/** The facts of the hosts that could be read. */
export async function readableFacts(context: EvidenceReadContext): Promise<FactsByHost> {
  const reads = await Promise.all([...context.each(facts)].map(async ([host, read]) => [host, await read] as const));
  return new Map(reads.flatMap(([host, read]) => (read.ok ? [[host, read.value] as const] : [])));
}
