// Helper for defining checks. It infers the types of a check's inputs and limits from its data sources and default limits.
import type { Check, Finding, CheckContext } from '../check.js';
import type { HostName } from '../cluster.js';
import type { PlacedInstance, ResolvedCluster } from '../resolved.js';
import type { ReadResult } from '../read-result.js';
import type { ClusterEvidenceSource, HostEvidenceSource, EvidenceSource } from '../source.js';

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
    Partial<Pick<Check, 'phase' | 'of' | 'subject' | 'dependsOn' | 'slow' | 'needsExtraReads' | 'transient'>> {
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
