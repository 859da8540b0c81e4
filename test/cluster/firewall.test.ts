// Loads the rules from "fams-ops firewall" on a host with open ports, and checks who can connect.
import { beforeAll, expect, it } from 'vitest';
import { findInPath } from '../support/clients/browser.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';

const FIREWALLED = 1;
const PEER = 2;
const CLIENT = 3;
const OUTSIDER = 4;
/** The ZooKeeper and Kafka client ports, the ZooKeeper peer port, and the port of an unrelated program. */
const PORTS = [2181, 9092, 2888, 8000];
/** Listens on the ports given as arguments until its host shuts down. */
const LISTENER = 'my @all = map { IO::Socket::INET->new(LocalPort => $_, Listen => 99) or die $! } @ARGV; sleep';

const options: ClusterOptions = { hosts: 4, rootfs: 'bare', inventory: { hosts: [FIREWALLED, PEER] }, deploy: 'nothing' };

describeCluster('firewall rules', options, ({ bed, fams }) => {
  beforeAll(async () => {
    const started = await bed.exec(FIREWALLED, [
      ...['sh', '-c', 'setsid perl -MIO::Socket::INET -e "$0" "$@" </dev/null >/dev/null 2>&1 &', LISTENER],
      ...PORTS.map(String),
    ]);
    expect(started.code, started.stderr).toBe(0);
  });

  async function load(format: string, shell: readonly string[]): Promise<void> {
    const printed = await fams.succeed('firewall', '--format', format, '--limit', bed.address(FIREWALLED));
    const loaded = await bed.network(FIREWALLED, shell, { input: printed.result.hosts[0]?.rules ?? '' });
    expect(loaded.code, loaded.stderr).toBe(0);
  }

  /** Returns the ports on the firewalled host that `from` can connect to. */
  async function reachablePorts(from: number): Promise<readonly number[]> {
    const attempts = [22, ...PORTS].map(async (port) => {
      const url = `telnet://${bed.address(FIREWALLED)}:${port}`;
      const { stderr } = await bed.network(from, ['curl', '-sv', '-m', '3', '--connect-timeout', '2', url], { input: '' });
      return stderr.includes('Connected to') ? [port] : [];
    });
    return (await Promise.all(attempts)).flat();
  }

  it('are not printed until the inventory lists the clients', async () => {
    const refused = await fams.run('firewall');
    expect([refused.code, refused.error.todo[1]]).toEqual([2, "If only the cluster's own hosts connect to the brokers, add: clients: []"]);
    expect(await reachablePorts(OUTSIDER)).toEqual([22, ...PORTS]);
  });

  const formats = [
    ['nftables', ['nft', '-f', '-'], ['nft', 'flush', 'ruleset']],
    ['iptables', ['sh'], ['iptables', '-F', 'INPUT']],
  ] as const;
  for (const [format, shell, clear] of formats)
    it.skipIf(findInPath(clear[0]) === undefined)(
      `allow only cluster hosts and clients, in ${format} format (needs ${clear[0]})`,
      async () => {
        await fams.writeInventory({ clients: [bed.address(CLIENT)] });
        await load(format, shell);
        expect(await reachablePorts(PEER)).toEqual([22, ...PORTS]);
        expect(await reachablePorts(CLIENT)).toEqual([22, 2181, 9092, 8000]);
        expect(await reachablePorts(OUTSIDER)).toEqual([22, 8000]);
        // Loading the rules again replaces the previous ones.
        await fams.writeInventory({ clients: [] });
        await load(format, shell);
        expect(await reachablePorts(PEER)).toEqual([22, ...PORTS]);
        expect(await reachablePorts(CLIENT)).toEqual([22, 8000]);
        await bed.network(FIREWALLED, clear);
      },
    );
});
