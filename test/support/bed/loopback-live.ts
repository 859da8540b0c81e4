// A loopback cluster as the product's code expects it: resolved, with local sessions and Kafka's tools on every node.
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LocalTransport } from '../../../src/hosts/local.js';
import { ShellSession } from '../../../src/hosts/session/shell-session.js';
import { DEFAULT_CONNECT_TIMEOUTS } from '../../../src/hosts/timing.js';
import type { Topic } from '../../../src/model/cluster.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { read, resolvedCluster, withHost, type Answers } from '../fixtures/evidence.js';
import { softwareJars } from '../clients/kafka-jars.js';
import type { LoopbackCluster } from './loopback-cluster.js';
import { service } from '../fixtures/service-facts.js';

export interface LoopbackLive {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  /** The home directory of node 0, 1, ... */
  home(node: number): string;
  close(): void;
}

const BIN = fileURLToPath(new URL('../../../templates/bundle/kafka/bin', import.meta.url));

/** @param signal aborts everything that uses the cluster */
export async function loopbackLive(cluster: LoopbackCluster, topics: readonly Topic[], signal: AbortSignal): Promise<LoopbackLive> {
  const dir = mkdtempSync(join(tmpdir(), 'fams-ops-live-'));
  const home = (node: number): string => join(dir, `n${node + 1}`);
  const resolved = resolvedCluster({
    hosts: cluster.nodes.length,
    topics,
    chroot: cluster.chroot,
    connection: 'local',
    home,
    address: (node) => cluster.node(node).address,
    ports: (component, node) => {
      const { client, peer, election, broker } = cluster.node(node).ports;
      return component === 'zookeeper' ? { client, peer, election } : { broker };
    },
  });
  const libs = await softwareJars();
  for (const { layout } of resolved.placed.filter((one) => one.instance.component === 'kafka')) {
    const software = layout.bundles[0]?.dir ?? '';
    cpSync(BIN, join(software, 'bin'), { recursive: true });
    for (const tool of ['run-class', 'topics', 'console-producer', 'console-consumer'])
      chmodSync(join(software, 'bin', `kafka-${tool}.sh`), 0o755);
    symlinkSync(libs, join(software, 'libs'));
    for (const { path } of layout.dirs) mkdirSync(path, { recursive: true });
    for (const { path, text, mode } of layout.files) {
      mkdirSync(dirname(path), { recursive: true });
      // `resolvedCluster` uses a placeholder Java home, which does not match this machine.
      writeFileSync(path, text.replace(/^JAVA_HOME=.*/m, "JAVA_HOME=''"), { mode });
    }
  }
  const sessions = new Map(
    resolved.cluster.hosts.map(({ name }) => [
      name,
      new ShellSession(name, new LocalTransport(process.env), DEFAULT_CONNECT_TIMEOUTS.readyMs),
    ]),
  );
  const session = (host: string): ShellSession => {
    const open = sessions.get(host);
    if (open === undefined) throw new Error(`no session with ${host}`);
    return open;
  };
  const address = new Map(resolved.cluster.hosts.map((host) => [host.name, host.address]));
  return {
    resolved,
    live: {
      signal,
      session,
      isReachable: (host) => sessions.has(host),
      dial: (host, port, deadlineMs) => session(host).dial(address.get(host) ?? '', port, { deadlineMs, signal }),
    },
    home,
    close: () => {
      for (const open of sessions.values()) open.close();
      rmSync(dir, { recursive: true, force: true });
    },
  };
}

/** Adds the pids of the running brokers to the facts. */
export function withBrokers(answers: Answers, cluster: LoopbackCluster): Answers {
  return cluster.nodes.reduce((all, { id, broker }) => {
    const host = `n${id + 1}`;
    const facts = all.facts.get(host);
    if (facts?.ok !== true) return all;
    const kafka = service({ pid: broker.running ? (broker.pid ?? null) : null });
    return withHost(all, 'facts', host, read({ ...facts.value, services: { ...facts.value.services, kafka } }));
  }, answers);
}
