// Simulated KRaft controllers: their logs, the voter set, the leader, and what a majority has committed.
import type { Quorum, QuorumNode } from '../../src/kafka/kraft/admin/quorum.js';
import type { HostName } from '../../src/model/cluster.js';
import type { Process } from './machine.js';
import type { Random } from './random.js';
import type { Scheduler } from './scheduler.js';
import type { QuorumEvents, MetadataQuorum } from './quorum.js';

/** The contents of a formatted directory. */
export interface Formatted {
  readonly clusterId: string;
  readonly id: number;
  readonly directoryId: string;
  /** The initial voters; null for a controller that joins an existing quorum. */
  readonly voters: VoterSet | null;
}

/** Maps controller ids to directory ids. */
export type VoterSet = ReadonlyMap<number, string>;

/** The metadata log on one disk. */
interface Log {
  readonly directoryId: string;
  voters: VoterSet;
  epoch: number;
  end: number;
}

interface Node extends Formatted {
  readonly host: HostName;
  readonly process: Process;
  readonly log: Log;
  state: 'starting' | 'looking' | 'follower' | 'leader';
}

export interface ControllerEvents extends QuorumEvents {
  /** Called when a controller with a different cluster id becomes leader. */
  readonly onSecondCluster: (host: HostName) => void;
}

/** Startup time of a real controller, which is long enough for the active controller to notice its absence. */
const START_MS = [3000, 6000] as const;

export class Controllers implements MetadataQuorum {
  private readonly nodes = new Map<HostName, Node>();
  private readonly logs = new Map<HostName, Log>();
  /** Last fetch time, by directory id. */
  private readonly fetched = new Map<string, number>();
  private readonly time: Scheduler;
  private readonly random: Random;
  private readonly events: ControllerEvents;
  private voters: VoterSet = new Map();
  private clusterId: string | null = null;
  private epoch = 0;
  private committed = 0;
  private electing = false;

  constructor(time: Scheduler, random: Random, events: ControllerEvents) {
    this.time = time;
    this.random = random;
    this.events = events;
  }

  get serves(): boolean {
    return this.leader !== null;
  }

  /** Cluster id of the current or most recent leader. */
  get cluster(): string | null {
    return this.clusterId;
  }

  get activeId(): number | null {
    return this.leader?.id ?? null;
  }

  /** Whether another controller is still waiting to replace a lost voter. */
  hasObserverBeside(host: HostName): boolean {
    const voting = new Set(this.voters.values());
    return this.clusterId !== null && [...this.logs].some(([other, { directoryId }]) => other !== host && !voting.has(directoryId));
  }

  serving(host: HostName): boolean {
    const node = this.nodes.get(host);
    return node !== undefined && this.takesPart(node) && this.serves;
  }

  isWaiting(host: HostName): boolean {
    return this.answers(host) && !this.serving(host);
  }

  answers(host: HostName): boolean {
    return (this.nodes.get(host)?.state ?? 'starting') !== 'starting';
  }

  decides(host: HostName): boolean {
    const node = this.nodes.get(host);
    if (node === undefined || !this.electing || this.serves) return false;
    const needed = Math.floor(node.log.voters.size / 2) + 1;
    const ready = this.ready.filter((other) => isVoter(node.log.voters, other));
    return isVoter(node.log.voters, node) && ready.length === needed && ready.includes(node);
  }

  start(host: HostName, process: Process, formatted: Formatted): void {
    const { directoryId, voters } = formatted;
    const existing = this.logs.get(host);
    const log =
      existing?.directoryId === directoryId ? existing : { directoryId, voters: voters ?? new Map<number, string>(), epoch: 0, end: 0 };
    this.logs.set(host, log);
    const node: Node = { ...formatted, host, process, log, state: 'starting' };
    this.nodes.set(host, node);
    this.time.after(this.random.between(...START_MS), () => {
      if (this.nodes.get(host) !== node || !process.alive) return;
      node.state = 'looking';
      this.settle();
    });
  }

  stop(host: HostName): void {
    const node = this.nodes.get(host);
    if (node === undefined) return;
    this.nodes.delete(host);
    this.fetched.set(node.directoryId, this.time.now());
    const left = this.ready.filter((other) => this.takesPart(other)).length;
    if (node.state === 'leader' || (this.serves && left * 2 <= this.voters.size)) this.resign();
    this.settle();
  }

  reelect(): void {
    if (!this.serves) return;
    this.resign();
    this.settle();
  }

  commit(): void {
    this.committed++;
    for (const node of this.ready) if (node.state !== 'looking') this.copyTo(node);
  }

  /** Wipes the disk. Once no log has any records, a new cluster may be bootstrapped. */
  forget(host: HostName): void {
    this.logs.delete(host);
    if ([...this.logs.values()].every(({ end }) => end === 0)) Object.assign(this, { clusterId: null, committed: 0 });
  }

  /** The DescribeQuorum response; null unless the host has the active controller. */
  quorumOf(host: HostName): Quorum | null {
    const { leader } = this;
    if (leader?.host !== host) return null;
    const now = this.time.now();
    const followers = new Set(this.ready.filter(({ state }) => state !== 'looking').map(({ directoryId }) => directoryId));
    const nodeOf = ([id, directoryId]: readonly [number, string]): QuorumNode => {
      const follows = followers.has(directoryId);
      const fetchedAt = follows ? now : (this.fetched.get(directoryId) ?? -1);
      return { id, directoryId, logEndOffset: follows ? this.committed : 0, fetchedAt, caughtUpAt: fetchedAt };
    };
    const observers = this.ready.filter((node) => followers.has(node.directoryId) && !isVoter(this.voters, node));
    return {
      leader: leader.id,
      epoch: this.epoch,
      highWatermark: this.committed,
      endpoints: new Map(),
      voters: [...this.voters].map(nodeOf),
      observers: observers.map(({ id, directoryId }) => nodeOf([id, directoryId])),
    };
  }

  private get leader(): Node | null {
    return [...this.nodes.values()].find(({ state }) => state === 'leader') ?? null;
  }

  private get ready(): readonly Node[] {
    return [...this.nodes.values()].filter(({ state }) => state !== 'starting');
  }

  private takesPart = (node: Node): boolean => (node.state === 'leader' || node.state === 'follower') && isVoter(this.voters, node);

  private resign(): void {
    for (const other of this.ready) other.state = 'looking';
    this.events.onQuorum(false);
  }

  /** After a delay, elects a leader if possible. Controllers that start later follow it. */
  private settle(): void {
    if (this.electing) return;
    this.electing = true;
    this.time.after(this.random.between(200, 2000), () => {
      this.electing = false;
      const { ready } = this;
      if (!this.serves) {
        const candidates = ready.filter((node) => canLead(node, ready));
        if (candidates.length === 0) return;
        this.lead(this.random.pick(candidates as [Node, ...Node[]]));
      }
      for (const node of ready) if (node.state === 'looking') this.follow(node);
    });
  }

  private lead(leader: Node): void {
    const { clusterId, log } = leader;
    if (this.clusterId !== null && this.clusterId !== clusterId) this.events.onSecondCluster(leader.host);
    else if (log.end < this.committed) this.events.onForgotten();
    this.clusterId = clusterId;
    this.voters = log.voters;
    this.committed = log.end;
    this.epoch = Math.max(this.epoch, ...this.ready.map((node) => node.log.epoch)) + 1;
    leader.state = 'leader';
    for (const node of this.ready) if (node.state === 'looking') this.follow(node);
    this.commit();
    this.events.onQuorum(true);
  }

  /** Nodes with a different cluster id are rejected. */
  private follow(node: Node): void {
    if (node.clusterId !== this.clusterId) return;
    node.state = 'follower';
    this.copyTo(node);
    if (!isVoter(this.voters, node)) this.time.after(this.random.between(2000, 25_000), () => this.join(node));
  }

  /** Replaces the voter with the same id that lost its disk. */
  private join(node: Node): void {
    if (this.nodes.get(node.host) !== node || !node.process.alive || node.state !== 'follower' || isVoter(this.voters, node)) return;
    this.voters = new Map(this.voters).set(node.id, node.directoryId);
    this.commit();
  }

  private copyTo({ log }: Node): void {
    Object.assign(log, { voters: this.voters, epoch: this.epoch, end: this.committed });
  }
}

const isVoter = (voters: VoterSet, { id, directoryId }: Formatted): boolean => voters.get(id) === directoryId;

/** A voter grants its vote if the candidate's log is at least as recent as its own. A new directory has no log and no vote history. */
function canLead(candidate: Node, ready: readonly Node[]): boolean {
  const { log, clusterId } = candidate;
  const votes = ready.filter(
    (voter) =>
      voter.clusterId === clusterId &&
      isVoter(log.voters, voter) &&
      (voter.log.epoch < log.epoch || (voter.log.epoch === log.epoch && voter.log.end <= log.end)),
  );
  return isVoter(log.voters, candidate) && votes.length * 2 > log.voters.size;
}
