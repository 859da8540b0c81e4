// Evaluates checks on the collected data. Anything that could not be read is reported as unknown, so it can never pass a check.
import { tierOf } from './tier.js';
import { replaceHostEvidence } from '../model/checks/evidence.js';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { facts, sshLoginTimeSource, CLUSTER_FINDING_TARGET, appendRootCause, toRemedy } from '../model/checks/check.js';
import { isCheckForKafkaVersion } from '../kafka/index.js';
import { ANY_APPLICATION, matchesComponent } from '../model/queries/applications.js';
import { formatList } from '../util/text.js';
import type {
  Check,
  CheckReport,
  Finding,
  CheckContext,
  CheckStatus,
  RemedyOrText,
  CheckEvidence,
  EvidenceSource,
} from '../model/check.js';
import type { ReadResult } from '../model/observed.js';
import type { ComponentName, HostName } from '../model/cluster.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { attributeToCauses, type JudgedReport } from './causes.js';
import { hostService } from './checks/service.js';
import { hostSsh } from './checks/ssh.js';
import type { GatheredCheckEvidence } from './gather.js';
import { downgradeIfServiceStopped } from './stopped.js';
import { deferToNewerInventory, mayBeNewerWork } from './old-inventory.js';

const REPORT_BUG = 'This is a bug in fams-ops. Please report it.';

interface MissingEvidence {
  readonly source: EvidenceSource;
  /** The host whose data could not be read; null for cluster-wide data. */
  readonly host: HostName | null;
  readonly target: string;
  readonly reason: string;
  /** Whether the read failed because of fams-ops's own connection, so that the state of the host and its services is unknown. */
  readonly inconclusive: boolean;
}

/** Returns the reports in check order. Every check yields at least one, except a preflight check with nothing to examine. */
export function evaluateChecks(
  checks: readonly Check[],
  { evidence, ms }: GatheredCheckEvidence,
  resolved: ResolvedCluster,
): readonly CheckReport[] {
  const sshReported = checks.some(({ id }) => id === hostSsh.id);
  const stops = { resolved, facts: evidence.hosts(facts), stopReported: checks.some(({ id }) => id === hostService.id) };
  const reached = evidence.hosts(sshLoginTimeSource);
  const judged = checks.flatMap((check) => {
    const durationMs = Math.max(0, ...check.needs.map((source) => ms[source.id] ?? 0));
    return judgeOne(check, evidence, resolved).map(({ explains = [], outlastsHostLoss, causedByHosts, drift, ...rest }): JudgedReport => {
      const tier = rest.tier ?? tierOf(check.id, rest.target);
      if (rest.isSkipped === true || mayBeNewerWork(drift, tier, resolved)) {
        const reason = rest.isSkipped === true ? rest.message : 'the inventory is an old one';
        const skipped = plainReport('skip', rest.target, `not compared, because ${reason}`, '');
        return { check, report: { id: check.id, ...skipped, tier, ms: durationMs }, explains: [], causedByHosts: [] };
      }
      const standsAlone = outlastsHostLoss === true && causedByHosts?.some((host) => reached.get(host)?.ok === false) === true;
      const finding: PartialReport = causedByHosts === undefined || standsAlone ? rest : { ...rest, causedByHosts };
      const report: CheckReport = {
        id: check.id,
        ...attributeToUnreachable(check, downgradeIfServiceStopped(check, finding, stops), reached, sshReported),
        tier,
        ms: durationMs,
      };
      return { check, report: deferToNewerInventory(report, resolved), explains, causedByHosts: finding.causedByHosts ?? [] };
    });
  });
  return attributeToCauses(judged, resolved, (host) => reached.get(host)?.ok === false);
}

type PartialReport = Omit<Finding, 'status'> & Pick<CheckReport, 'status'>;

function judgeOne(check: Check, evidence: CheckEvidence, resolved: ResolvedCluster): readonly PartialReport[] {
  const { version } = resolved.cluster.software.kafka;
  if (!isCheckForKafkaVersion(check.id, version))
    return [plainReport('skip', CLUSTER_FINDING_TARGET, `does not apply to Kafka ${version}`, '')];
  const roles = [check.of].flat();
  const all = roles.includes('hosts');
  const placed = resolved.placed.filter(({ instance }) => all || roles.some((role) => matchesComponent(role, instance.component)));
  const relevantHosts = all ? resolved.cluster.hosts.map((host) => host.name) : placed.map(({ instance }) => instance.host.name);
  const hosts = [...new Set(relevantHosts)];
  const absence = check.of === ANY_APPLICATION ? 'no application has been launched' : `no host has the ${roles.join(' or ')} role`;
  if (hosts.length === 0) return [plainReport('skip', CLUSTER_FINDING_TARGET, absence, '')];
  const singleRole = roles.length > 1 ? null : (roles.filter((role) => role !== 'hosts').find((role) => role !== ANY_APPLICATION) ?? null);
  const unread = findMissingEvidence(check.needs, evidence, hosts, placed, singleRole);
  const inconclusiveHosts = new Set(unread.flatMap((source) => (source.inconclusive && source.host !== null ? [source.host] : [])));
  const judged = unread.some(({ host }) => host === null)
    ? []
    : runJudge(check, { evidence: withoutHosts(evidence, inconclusiveHosts), resolved, hosts, placed });
  const isNoHostRead = hosts.every((host) => unread.some((source) => source.host === host));
  // If data for a target could not be read, drop its passing findings, and append the read error to its other findings.
  const findings = judged.flatMap((finding): readonly PartialReport[] => {
    const missing = unread.find((source) => isAboutHost(finding, source));
    if (missing === undefined) return isNoHostRead && finding.status === 'ok' ? [] : [finding];
    return finding.status === 'ok' || missing.inconclusive ? [] : [{ ...finding, message: `${finding.message}: ${missing.reason}` }];
  });
  const unreported = unread.filter(
    (source, i) => unread.findIndex((other) => other.target === source.target) === i && !findings.some(isProblemOn(source)),
  );
  const reports = [...findings, ...unreported.map(unknownReport)];
  // A preflight check may return no findings, if the plan contains nothing for it to check.
  if (reports.length > 0 || check.phase === 'before') return reports;
  return [plainReport('unknown', CLUSTER_FINDING_TARGET, 'the check returned no findings', REPORT_BUG)];
}

/** Hides hosts from a check, as if they were unreachable. Used when a read failed because of fams-ops's own connection. */
const withoutHosts = (evidence: CheckEvidence, inconclusiveHosts: ReadonlySet<HostName>): CheckEvidence =>
  inconclusiveHosts.size === 0
    ? evidence
    : replaceHostEvidence(
        evidence,
        sshLoginTimeSource,
        new Map([...evidence.hosts(sshLoginTimeSource)].filter(([host]) => !inconclusiveHosts.has(host))),
      );

/** Names unreachable hosts as the cause of a finding, and drops the finding's remedy if the host.ssh check already gives one. */
function attributeToUnreachable(
  { id }: Check,
  { causedByHosts, ...report }: PartialReport,
  reached: ReadonlyMap<HostName, ReadResult<unknown>>,
  sshReported: boolean,
): PartialReport {
  const down = [...reached].flatMap(([host, read]) => (read.ok ? [] : [host]));
  const host = down.find((name) => isAboutHost(report, { host: name }));
  const blamed = causedByHosts ?? (host === undefined ? [] : [host]);
  if (id === hostSsh.id) return withLoginRemedy(report, reached.get(report.target));
  if (report.status === 'ok' || blamed.length === 0 || !blamed.every((name) => down.includes(name))) return report;
  const message =
    causedByHosts === undefined ? report.message : appendRootCause(report.message, hostSsh.id, `${formatList(blamed)} cannot be reached`);
  return { ...report, message, ...toRemedy(sshReported ? '' : sshLoginTimeSource.fix(formatList(blamed))) };
}

/** A host that rejects the login needs the remedy of that error, and must not be replaced. */
function withLoginRemedy(report: PartialReport, login: ReadResult<unknown> | undefined): PartialReport {
  const error = login?.ok === false ? login.cause : undefined;
  return error instanceof AppError && error.isHostUp && error.todo.length > 0 ? { ...report, ...toRemedy(error.todo.join(' ')) } : report;
}

const isAboutHost = ({ target }: { readonly target: string }, { host }: Pick<MissingEvidence, 'host'>): boolean =>
  host !== null && (target === host || target.startsWith(`${host}/`));

const isProblemOn =
  (unread: MissingEvidence) =>
  (finding: PartialReport): boolean =>
    finding.status !== 'ok' && isAboutHost(finding, unread);

function runJudge(check: Check, context: CheckContext): readonly PartialReport[] {
  try {
    return check.judge(context);
  } catch (error) {
    return [plainReport('unknown', CLUSTER_FINDING_TARGET, `the check crashed: ${errorMessageOf(error)}`, REPORT_BUG)];
  }
}

/** @param role the single role that the check covers; null for a host check or a check of several roles */
function findMissingEvidence(
  needs: readonly EvidenceSource[],
  evidence: CheckEvidence,
  hosts: readonly HostName[],
  placed: readonly PlacedInstance[],
  role: ComponentName | null,
): readonly MissingEvidence[] {
  return needs.flatMap((source): readonly MissingEvidence[] => {
    if (source.kind === 'cluster') {
      const read = evidence.cluster(source);
      return read.ok
        ? []
        : [{ source, host: null, target: CLUSTER_FINDING_TARGET, reason: read.reason, inconclusive: read.inconclusive === true }];
    }
    const { of } = source;
    const reads = evidence.hosts(source);
    return hosts.flatMap((host) => {
      // A check that covers several roles needs a component's data only from the hosts that run that component.
      if (role === null && of !== null && !placed.some(({ instance }) => instance.component === of && instance.host.name === host))
        return [];
      const read = reads.get(host);
      const component = role ?? of;
      const target = component === null ? host : `${host}/${component}`;
      if (read === undefined) return [{ source, host, target, reason: 'no read was attempted', inconclusive: false }];
      return read.ok ? [] : [{ source, host, target, reason: read.reason, inconclusive: read.inconclusive === true }];
    });
  });
}

const unknownReport = ({ source, host, target, reason }: MissingEvidence): PartialReport =>
  plainReport('unknown', target, `could not read ${source.what}: ${reason}`, source.kind === 'host' ? source.fix(host ?? '') : source.fix);

const plainReport = (status: CheckStatus, target: string, message: string, fix: RemedyOrText): PartialReport => ({
  target,
  status,
  value: null,
  message,
  ...toRemedy(fix),
});
