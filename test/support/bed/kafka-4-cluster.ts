// A real Kafka 4 cluster on 127.0.0.1, 127.0.0.2 and 127.0.0.3; each node is both broker and controller.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LiveCluster } from '../../../src/model/live.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { resolvedCluster } from '../fixtures/evidence.js';
import { dialTcp } from '../fakes/fake-server.js';
import { Jvm, runJava } from './jvm.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../clients/kafka-jars.js';
import { freePort } from '../runner/ports.js';

interface Kafka4Node {
  readonly id: number;
  readonly address: string;
  readonly ports: { readonly broker: number; readonly controller: number; readonly login: number; readonly certificate: number };
  readonly directoryId: string;
  readonly jvm: Jvm;
}

/** The log cleaner alone takes 128 MB. */
const HEAP = '-Xmx256m';
/** Test clusters are short-lived: the C1 compiler is enough, and starts twice as fast on two cores. */
const QUICK = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xshare:auto'];
const LOG = `appender.out.type=Console
appender.out.name=out
appender.out.layout.type=PatternLayout
appender.out.layout.pattern=[%d] %p %m (%c)%n
rootLogger.level=info
rootLogger.appenderRef.out.ref=out
`;

const newId = (): string => randomBytes(16).toString('base64url');

export class Kafka4Cluster {
  readonly clusterId = newId();
  readonly nodes: readonly Kafka4Node[];
  private readonly dir: string;
  private readonly java: readonly string[];

  private constructor(dir: string, java: readonly string[], nodes: readonly Kafka4Node[]) {
    this.dir = dir;
    this.java = java;
    this.nodes = nodes;
  }

  /** Starts the processes without waiting for them to be ready. */
  static async start(): Promise<Kafka4Cluster> {
    const dir = mkdtempSync(join(tmpdir(), 'fams-ops-kafka-4-'));
    writeFileSync(join(dir, 'log4j2.properties'), LOG);
    const java = [
      HEAP,
      ...QUICK,
      `-Dlog4j2.configurationFile=${dir}/log4j2.properties`,
      '-cp',
      join(await softwareJars(KAFKA_4_SOFTWARE), '*'),
    ];
    const places = await Promise.all(
      [0, 1, 2].map(async (id) => {
        const address = `127.0.0.${id + 1}`;
        return {
          id,
          address,
          ports: {
            broker: await freePort(address),
            controller: await freePort(address),
            login: await freePort(address),
            certificate: await freePort(address),
          },
          directoryId: newId(),
        };
      }),
    );
    writeCertificates(dir);
    const nodes = places.map((place) => {
      const file = join(dir, `${place.id}.properties`);
      writeFileSync(file, properties(dir, place, places));
      return { ...place, jvm: new Jvm(join(dir, `${place.id}.out`), [...java, 'kafka.Kafka', file]) };
    });
    const cluster = new Kafka4Cluster(dir, java, nodes);
    try {
      await cluster.format();
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    for (const { jvm } of nodes) jvm.start();
    return cluster;
  }

  /** Credentials for the TLS listeners. */
  get certificates(): { readonly ca: string; readonly cert: string; readonly key: string } {
    const read = (name: string): string => readFileSync(join(this.dir, name), 'utf8');
    return { ca: read('ca.crt'), cert: read('node.crt'), key: read('node.key') };
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map(({ jvm }) => jvm.kill()));
    rmSync(this.dir, { recursive: true, force: true });
  }

  /** Formats one node and copies its data, because only the ids in meta.properties differ between nodes. */
  private async format(): Promise<void> {
    const [first, ...others] = this.nodes;
    if (first === undefined) return;
    const voters = this.nodes.map(({ id, address, ports, directoryId }) => `${id}@${address}:${ports.controller}:${directoryId}`);
    const { code, output } = await runJava([
      ...[...this.java, 'kafka.tools.StorageTool', 'format', '-t', this.clusterId],
      ...['-c', join(this.dir, `${first.id}.properties`), '-I', voters.join(',')],
    ]);
    if (code !== 0) throw new Error(output);
    const meta = readFileSync(join(this.dir, `data-${first.id}`, 'meta.properties'), 'utf8');
    for (const { id, directoryId } of others) {
      const data = join(this.dir, `data-${id}`);
      mkdirSync(data);
      cpSync(join(this.dir, `data-${first.id}`), data, { recursive: true });
      const own = meta.replace(/^node\.id=.*$/m, `node.id=${id}`).replace(/^directory\.id=.*$/m, `directory.id=${directoryId}`);
      writeFileSync(join(data, 'meta.properties'), own);
    }
  }
}

/** The cluster as the product's code expects it, using direct local connections. */
export function asLiveCluster(
  nodes: readonly Pick<Kafka4Node, 'address' | 'ports'>[],
  signal: AbortSignal,
): { readonly resolved: ResolvedCluster; readonly live: LiveCluster } {
  const at = (index: number): Pick<Kafka4Node, 'address' | 'ports'> => {
    const node = nodes[index];
    if (node === undefined) throw new Error(`no node ${index}`);
    return node;
  };
  const resolved = resolvedCluster({
    address: (index) => at(index).address,
    ports: (_component, index) => ({ broker: at(index).ports.broker }),
  });
  const live: LiveCluster = {
    signal,
    isReachable: () => true,
    session: () => {
      throw new Error('no session is needed');
    },
    dial: (host, port) => dialTcp(resolved.cluster.hosts.find(({ name }) => name === host)?.address ?? '', port),
  };
  return { resolved, live };
}

/** One certificate for all nodes and for the client. */
function writeCertificates(dir: string): void {
  const openssl = (...args: readonly string[]): unknown => execFileSync('openssl', args, { cwd: dir, stdio: 'pipe' });
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
  openssl('req', '-x509', ...key, '-keyout', 'ca.key', '-out', 'ca.crt', '-days', '2', '-subj', '/CN=test CA');
  openssl('req', ...key, '-keyout', 'node.key', '-out', 'node.csr', '-subj', '/CN=node');
  writeFileSync(join(dir, 'san'), 'subjectAltName=IP:127.0.0.1,IP:127.0.0.2,IP:127.0.0.3\nextendedKeyUsage=serverAuth,clientAuth\n');
  openssl(
    'x509',
    '-req',
    '-in',
    'node.csr',
    '-CA',
    'ca.crt',
    '-CAkey',
    'ca.key',
    '-CAcreateserial',
    '-days',
    '2',
    '-extfile',
    'san',
    '-out',
    'node.crt',
  );
  writeFileSync(join(dir, 'node.pem'), readFileSync(join(dir, 'node.key'), 'utf8') + readFileSync(join(dir, 'node.crt'), 'utf8'));
}

type Place = Omit<Kafka4Node, 'jvm'>;

function properties(dir: string, { id, address, ports }: Place, all: readonly Place[]): string {
  return `process.roles=broker,controller
node.id=${id}
controller.quorum.bootstrap.servers=${all.map((one) => `${one.address}:${one.ports.controller}`).join(',')}
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://${address}:${ports.broker},LOGIN://${address}:${ports.login},CERTIFICATE://${address}:${ports.certificate},CONTROLLER://${address}:${ports.controller}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_SSL,CERTIFICATE:SSL
ssl.keystore.type=PEM
ssl.keystore.location=${dir}/node.pem
ssl.truststore.type=PEM
ssl.truststore.location=${dir}/ca.crt
listener.name.certificate.ssl.client.auth=required
listener.name.login.sasl.enabled.mechanisms=SCRAM-SHA-512
listener.name.login.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS;User:shop;User:CN=node
log.dirs=${dir}/data-${id}
default.replication.factor=3
min.insync.replicas=2
auto.create.topics.enable=false
offsets.topic.num.partitions=3
`;
}
