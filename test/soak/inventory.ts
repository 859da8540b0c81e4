// The part of the inventory that operations change, and the inventory file that results from it.
import { stringify } from 'yaml';
import { APPLICATION_USER, applicationEntry, TOTALS_TOPIC, type DesiredApplication } from './application/inventory.js';
import { serviceEntry } from './application/service.js';
import { PIPELINE_TOPICS, PIPELINE_USERS, pipelineSection, SOURCE_RELEASES } from './pipeline/inventory.js';

/** A cluster that is created with the older release is never finalized, so it can always roll back. */
export const RELEASES = ['4.3.2', '4.4.0'] as const;
export const CONTROLLER_HOSTS = [1, 2, 3] as const;
/** Runs only a broker, and is the one that is added and drained. */
export const EXTRA_HOST = 4;
export const ALL_HOSTS = [...CONTROLLER_HOSTS, EXTRA_HOST] as const;

export const TOPIC = 'numbers';
export const USER = 'soak';
export const SSH_PASSWORD_ENV = 'SOAK_SSH_PASSWORD';
export const KEY_PASSPHRASE_ENV = 'SOAK_KEY_PASSPHRASE';

export const MOVING_USER = 'moving';
export const MOVING_TOPIC = 'logins';
export const MOVING_PASSWORD_ENV = 'SOAK_MOVING_PASSWORD';
export const CREDENTIALS = ['password', 'own', 'issued'] as const;

export interface DesiredState {
  readonly release: (typeof RELEASES)[number];
  readonly hasExtraBroker: boolean;
  /** Two workers that run the pipeline. */
  readonly hasConnect: boolean;
  readonly sourceRelease: (typeof SOURCE_RELEASES)[number];
  /** Null without --applications. */
  readonly application: DesiredApplication | null;
  readonly brokerIoThreads: number;
  readonly controllerHeapMb: number;
  readonly partitions: number;
  readonly segmentBytes: number;
  /** A topic and a user that the clients do not use, so that they can be deleted. */
  readonly spareTopic: string;
  readonly spareUser: string;
  readonly spareRetentionMs?: number;
  /** The credential of MOVING_USER, who exists only once it has one, and how many it has had. */
  readonly credential: (typeof CREDENTIALS)[number] | null;
  readonly credentialRevision: number;
}

export const initialState = (release: DesiredState['release'], hasExtraBroker: boolean, hasConnect: boolean): DesiredState => ({
  release,
  hasExtraBroker,
  hasConnect,
  sourceRelease: SOURCE_RELEASES[0],
  application: null,
  brokerIoThreads: 2,
  controllerHeapMb: 128,
  partitions: 4,
  segmentBytes: 1 << 20,
  spareTopic: 'topic-0',
  spareUser: 'user-0',
  credential: null,
  credentialRevision: 0,
});

export const hostsOf = (state: DesiredState): readonly [number, ...number[]] => (state.hasExtraBroker ? ALL_HOSTS : CONTROLLER_HOSTS);

/** The faults are crashes, which host.service would report for 15 minutes. On a busy machine, clocks cannot be compared precisely. */
export const VERIFY_LIMITS = {
  'host.service': { warnRestarts: 1000, steadySeconds: 5 },
  'host.clock': { warnMs: 5000, unknownMs: 60_000 },
};

export const WORKER_HOSTS: readonly number[] = [1, 2];

const rolesOf = (host: number, { hasConnect }: DesiredState): readonly string[] =>
  host === EXTRA_HOST ? ['kafka'] : ['controller', 'kafka', ...(hasConnect && WORKER_HOSTS.includes(host) ? ['connect'] : [])];

export const movingSubject = ({ credentialRevision }: DesiredState): string => `/O=Example/CN=${MOVING_USER}-${credentialRevision}`;

const credentialKeys = (state: DesiredState) => ({
  password: { passwordEnv: MOVING_PASSWORD_ENV },
  own: { certificate: movingSubject(state) },
  issued: { certificate: true, certificateRevision: state.credentialRevision },
});

export function inventoryText(state: DesiredState, address: (host: number) => string): string {
  const hasCertificate = state.credential === 'own' || state.credential === 'issued';
  const inventory = {
    cluster: 'fams',
    streaming: false,
    ssh: { passwordEnv: SSH_PASSWORD_ENV },
    hosts: hostsOf(state).map((host) => ({ address: address(host), roles: rolesOf(host, state) })),
    ...(state.hasConnect && { connect: pipelineSection(state.sourceRelease) }),
    ...(state.application !== null && { applications: [applicationEntry(address(state.application.host), TOPIC), serviceEntry(address)] }),
    tls: {
      certificate: 'pki/kafka.crt',
      key: 'pki/kafka.key',
      ca: 'pki/root.crt',
      passphraseEnv: KEY_PASSPHRASE_ENV,
      ...(hasCertificate && { clientCa: 'pki/root.crt' }),
    },
    kafka: {
      version: state.release,
      heap: '256m',
      config: { 'offsets.topic.num.partitions': 3, 'log.retention.check.interval.ms': 20_000, 'num.io.threads': state.brokerIoThreads },
    },
    controller: { heap: `${state.controllerHeapMb}m` },
    topics: [
      { name: TOPIC, partitions: state.partitions, config: { 'segment.bytes': state.segmentBytes } },
      { name: state.spareTopic, partitions: 1, config: { 'retention.ms': state.spareRetentionMs } },
      ...(state.credential === null ? [] : [{ name: MOVING_TOPIC, partitions: 1 }]),
      ...(state.hasConnect ? PIPELINE_TOPICS : []),
      ...(state.application === null ? [] : [{ name: TOTALS_TOPIC, partitions: 1 }]),
    ],
    users: [
      { name: USER, write: [TOPIC], read: [`${TOPIC}*`] },
      { name: state.spareUser, read: [state.spareTopic], quota: { consume: '1MB' } },
      ...(state.credential === null ? [] : [{ name: MOVING_USER, write: [MOVING_TOPIC], ...credentialKeys(state)[state.credential] }]),
      ...(state.hasConnect ? PIPELINE_USERS : []),
      ...(state.application === null ? [] : [{ name: APPLICATION_USER, read: [TOPIC], write: [TOTALS_TOPIC] }]),
    ],
    verify: VERIFY_LIMITS,
  };
  return stringify(inventory, { aliasDuplicateObjects: false });
}
