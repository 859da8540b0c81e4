// The SCRAM credentials, ACLs and quotas of the simulated Kafka 4 cluster. Each broker has its own image of the credentials.
import { removePassword, setPassword, type ScramStore } from '../../src/kafka/kraft/admin/passwords.js';
import type { ClientQuota, CredentialsAndAcls, ManagedAcl } from '../../src/model/acls.js';
import type { HostName } from '../../src/model/cluster.js';
import type { UserAdmin } from '../../src/model/kafka-admin.js';
import { subtractAcls } from '../../src/model/queries/acls.js';
import { PLACEHOLDER_ITERATIONS, separatePlaceholders } from '../../src/model/queries/scram-placeholders.js';
import { SCRAM_SETTINGS } from '../../src/model/queries/users.js';
import { applyScramDelta, type ScramImage, type ScramRecord } from './scram-image.js';
import type { World } from './world.js';

interface BrokerImage {
  pid: number | undefined;
  image: ScramImage;
  /** The length of the log that `image` covers. */
  applied: number;
  snapshot: { readonly image: ScramImage; readonly applied: number };
}

const notSimulated = (): Promise<never> => Promise.reject(new Error('logins and unmanaged ACLs are not simulated'));

export class Access {
  acls: readonly ManagedAcl[] = [];
  /** A fault of another kind: these brokers start without any credential. */
  readonly forgetful = new Set<HostName>();
  readonly #world: World;
  readonly #log: ScramRecord[] = [];
  readonly #brokers = new Map<HostName, BrokerImage>();
  readonly #managed = new Set<string>();
  #quotas: readonly ClientQuota[] = [];

  constructor(world: World) {
    this.#world = world;
    for (const host of world.machines.keys())
      this.#brokers.set(host, { pid: undefined, image: new Map(), applied: 0, snapshot: { image: new Map(), applied: 0 } });
  }

  readonly store: ScramStore = {
    upsert: ({ user }) => this.#append([{ user, iterations: SCRAM_SETTINGS.iterations }]),
    upsertPlaceholders: (users) => this.#append(users.map((user) => ({ user, iterations: PLACEHOLDER_ITERATIONS }))),
    delete: async (user) => {
      const exists = (this.#log.findLast((record) => record.user === user)?.iterations ?? null) !== null;
      if (exists) await this.#append([{ user, iterations: null }]);
      return exists;
    },
  };

  /** The users who can log in to the broker on this host. */
  passwordsOn(host: HostName): readonly string[] {
    return this.#stateOf(host)
      .credentials.map(({ user }) => user)
      .toSorted();
  }

  takeSnapshot(host: HostName): void {
    const broker = this.#catchUp(host);
    broker.snapshot = { image: broker.image, applied: broker.applied };
  }

  /** @param isEarlierRelease sets and deletes credentials without placeholders, as fams-ops 0.8.0 does */
  adminOf(request: () => Promise<void>, isEarlierRelease = false): UserAdmin {
    const { store } = this;
    const served = async <T>(work: () => T | Promise<T>): Promise<T> => {
      await request();
      return work();
    };
    const running = (): readonly HostName[] => [...this.#brokers.keys()].filter((host) => this.#pidOf(host) !== undefined);
    return {
      read: () => served(() => ({ ...this.#stateOf(running()[0] ?? ''), quotas: this.#quotas })),
      readFrom: (id) => served(() => this.#stateOf(running().find((host) => this.#world.ids.get(`${host} kafka`) === id) ?? '')),
      setPlaceholders: (users) => served(() => store.upsertPlaceholders(users)),
      setPassword: (user, password) =>
        served(() => (isEarlierRelease ? store.upsert({ user, password }) : setPassword(store, { user, password }))),
      remove: (user) =>
        served(async () => {
          await (isEarlierRelease ? store.delete(user) : removePassword(store, user));
          this.acls = this.acls.filter((acl) => acl.user !== user);
          this.#managed.delete(user);
        }),
      alterAcls: (changes) =>
        served(() => {
          for (const { user, isManaged, toCreate, toDelete } of changes) {
            this.acls = subtractAcls([...this.acls, ...toCreate], toDelete);
            if (isManaged) this.#managed.add(user);
          }
        }),
      setGroupConfig: () => Promise.reject(new Error('group configs are not simulated')),
      alterQuotas: (changes) => served(() => void (this.#quotas = [...this.#quotas, ...changes])),
      listAcls: notSimulated,
      createAcls: notSimulated,
      checkCanReload: notSimulated,
      reloadListenerCertificate: notSimulated,
      authenticate: notSimulated,
      acceptsPassword: notSimulated,
    };
  }

  #pidOf = (host: HostName): number | undefined => this.#world.machine(host).processOf('kafka')?.pid;

  #append(records: readonly ScramRecord[]): Promise<void> {
    for (const host of this.#brokers.keys()) this.#catchUp(host);
    this.#log.push(...records);
    for (const host of this.#brokers.keys()) this.#catchUp(host);
    return Promise.resolve();
  }

  /** A new process starts from its snapshot, and applies the rest of the log at once. */
  #catchUp(host: HostName): BrokerImage {
    const broker = this.#brokers.get(host);
    if (broker === undefined) throw new Error('the broker is not running');
    const pid = this.#pidOf(host);
    if (pid === undefined) return broker;
    const isNew = pid !== broker.pid;
    const { image, applied } = isNew ? broker.snapshot : broker;
    const next = isNew && this.forgetful.has(host) ? new Map<string, number>() : applyScramDelta(image, this.#log.slice(applied));
    return Object.assign(broker, { pid, image: next, applied: this.#log.length });
  }

  #stateOf(host: HostName): CredentialsAndAcls {
    const credentials = [...this.#catchUp(host).image].map(([user, iterations]) => ({ ...SCRAM_SETTINGS, user, iterations }));
    return { ...separatePlaceholders(credentials), acls: this.acls, otherAcls: [], managedUsers: [...this.#managed] };
  }
}
