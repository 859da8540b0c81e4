// Health of the metadata quorum, and the risks of stopping one of its members.
import type { HostName } from '../cluster.js';
import type { Risk } from '../plan/action.js';
import { majorityOf } from './instances.js';

export interface QuorumMember {
  readonly host: HostName;
  /** The member's role in the quorum, for messages; null if the member is unavailable. */
  readonly role: string | null;
  readonly leads: boolean;
  /** Whether the member responds at all. */
  readonly answers: boolean;
  /** False if the member's host is unreachable, in which case waiting does not help. */
  readonly reached: boolean;
  /** Whether the member may be waiting for a leader election. */
  readonly elects: boolean;
  /** Why the member is unavailable. */
  readonly complaint: string;
  /** False for a member that is not a voter yet and does not count toward the majority. */
  readonly votes?: false;
}

export const countVoters = (members: readonly QuorumMember[]): number => members.filter(({ votes }) => votes !== false).length;

export interface QuorumMemberLabels {
  /** Singular name for messages, such as `Kafka controller`. */
  readonly one: string;
  /** Plural name for messages, such as `Kafka controllers`. */
  readonly all: string;
}

/** Reports `done` once a majority of the quorum, including all of `hosts`, is available under one leader. */
export function quorumStatus(
  members: readonly QuorumMember[],
  hosts: readonly HostName[],
): { readonly done: boolean; readonly detail: string } {
  const available = members.filter(({ role }) => role !== null);
  const down = members.filter(({ role }) => role === null);
  const leaders = available.filter(({ leads }) => leads).length;
  // A follower is available only while there is a leader, so if no available member leads, assume an unreachable one does.
  const hasLeader = members.length === 1 || leaders === 1 || (leaders === 0 && down.some(({ answers }) => !answers));
  const done = available.length >= majorityOf(countVoters(members)) && hasLeader && down.every(({ host }) => !hosts.includes(host));
  const parts = [...available.map(({ host, role }) => `${host} ${role ?? ''}`), ...down.map(complaintOf)];
  return { done, detail: parts.join(', ') };
}

/** Time allowed for a leader election (18 s was seen on a busy host). A member still unavailable after that may be restarted. */
const ELECTION_MS = 30_000;

/**
 * The risks of stopping the member on `host` now. Unreachable members count as down, except the one to be stopped.
 * @param behind why the other members may lack acknowledged writes; null if they are caught up
 * @param leaving hosts whose members are removed at the same time
 * @param alone the member was started as the only one, and the others cannot take over from it
 */
export function quorumStopRisks(
  members: readonly QuorumMember[],
  host: HostName,
  {
    named,
    behind,
    leaving = [],
    alone = false,
  }: {
    readonly named: QuorumMemberLabels;
    readonly behind: string | null;
    readonly leaving?: readonly HostName[];
    readonly alone?: boolean;
  },
): { readonly risks: readonly Risk[]; readonly detail: string } {
  const size = countVoters(members);
  const target = members.find((member) => member.host === host);
  const others = members.filter((member) => member.host !== host && !leaving.includes(member.host));
  const status = quorumStatus(members, []).detail;
  const downtime = (lasting: boolean) => ({
    risks: [{ name: 'downtime', detail: `${host} is the only ${named.one}`, lasting } as const],
    detail: status,
  });
  if (alone) return downtime(true);
  if (target?.answers === true && target.role === null) {
    const detail = `the ${named.all} may be electing a leader: ${status}`;
    const risk: Risk = { name: 'quorum', detail, lasting: false, passesMs: ELECTION_MS };
    return { risks: mayBeElecting(members, target) ? [risk] : [], detail: status };
  }
  // Two members that are about to become voters can take over.
  if (size === 1) return downtime(others.filter(({ reached }) => reached).length < 2);
  const down = others.filter(({ role }) => role === null);
  const left = others.length - down.length;
  const majority = majorityOf(size);
  const lasting = others.length < majority || down.some(({ reached }) => !reached);
  const risks = (detail: string) => ({ risks: [{ name: 'quorum', detail, lasting } as const], detail: status });
  const reasons = down.map(complaintOf).join(', ');
  if (left < majority) {
    const without = [host, ...leaving].join(' and ');
    return risks(`without ${without}, only ${left} of ${size} members are available, ${majority} needed${reasons && `: ${reasons}`}`);
  }
  if (addsSecondOutage(down)) return risks(`another ${named.one} is still unavailable: ${reasons}`);
  // Every member in the inventory is a follower, so the leader must be a node that the inventory does not list.
  if (members.every(({ role, leads }) => role !== null && !leads)) {
    const detail = `the leader is a ${named.one} outside the inventory, which a restarted member would not find: stop it on its host first`;
    return { risks: [{ name: 'quorum', detail, lasting: true }], detail: status };
  }
  return behind === null ? { risks: [], detail: status } : risks(behind);
}

const addsSecondOutage = (down: readonly QuorumMember[]): boolean => down.length > 0;
const complaintOf = ({ host, complaint }: QuorumMember): string => `${host} ${complaint}`;

/** An election may be in progress if a majority of the members responds, but no majority is available as leader or follower. */
function mayBeElecting(members: readonly QuorumMember[], { elects }: QuorumMember): boolean {
  const majority = majorityOf(members.length);
  const responding = members.filter(({ answers }) => answers);
  const available = responding.filter(({ role }) => role !== null);
  return members.length > 1 && elects && responding.length >= majority && available.length < majority;
}
