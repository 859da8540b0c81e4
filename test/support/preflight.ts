// Runs preflight checks on in-memory evidence.
import { buildCheckEvidence, perHostEvidenceEntry } from '../../src/model/checks/evidence.js';
import { facts as factsSource } from '../../src/model/checks/sources.js';
import type { Check, Finding } from '../../src/model/check.js';
import type { HostFacts } from '../../src/model/facts.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import type { ReadResult } from '../../src/model/read-result.js';
import type { CheckEvidence } from '../../src/model/source.js';
import type { PortProbeResult, HostOsLimits } from '../../src/verify/preflight/host-limits.js';
import { jvmTrialsSource } from '../../src/verify/preflight/jvm-options.js';
import { portProbeSource as dialsSource, hostOsLimitsSource as limitsSource } from '../../src/verify/preflight/sources.js';

type ByHost<T> = ReadonlyMap<string, T>;

/** Read results by host. */
export interface Readings {
  readonly facts: ByHost<ReadResult<HostFacts>>;
  readonly limits: ByHost<ReadResult<HostOsLimits>>;
  readonly dials: ByHost<ReadResult<readonly PortProbeResult[]>>;
}

export const preflightEvidence = ({ facts, limits, dials }: Readings): CheckEvidence =>
  buildCheckEvidence([
    perHostEvidenceEntry(factsSource, facts),
    perHostEvidenceEntry(limitsSource, limits),
    perHostEvidenceEntry(dialsSource, dials),
    perHostEvidenceEntry(jvmTrialsSource, new Map([...facts].map(([host, read]) => [host, read.ok ? { ok: true, value: [] } : read]))),
  ]);

interface Values {
  readonly facts?: ByHost<HostFacts>;
  readonly limits?: ByHost<HostOsLimits>;
  readonly dials?: ByHost<readonly PortProbeResult[]>;
}

/** The check's own findings when every source was read. */
export const findingsOf = (
  check: Check,
  { facts = new Map(), limits = new Map(), dials = new Map() }: Values,
  resolved: ResolvedCluster,
): readonly Finding[] =>
  check.judge({
    evidence: preflightEvidence({ facts: readOf(facts), limits: readOf(limits), dials: readOf(dials) }),
    resolved,
    hosts: [...new Set([...facts.keys(), ...limits.keys(), ...dials.keys()])],
    placed: resolved.placed,
  });

const readOf = <T>(values: ByHost<T>): ByHost<ReadResult<T>> => new Map([...values].map(([host, value]) => [host, { ok: true, value }]));
