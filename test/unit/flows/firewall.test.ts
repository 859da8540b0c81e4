// Firewall rules in nftables and iptables format.
import { describe, expect, it } from 'vitest';
import { firewallRulesOf } from '../../../src/flows/firewall.js';
import { renderIptablesScript, renderNftablesScript } from '../../../src/flows/firewall-rules.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { clusterFor } from '../../support/fixtures/facts.js';

const cluster: ResolvedCluster = clusterFor({
  hosts: [
    { address: '10.0.0.1', roles: ['zookeeper', 'kafka', 'spark-master', 'spark-worker', 'calculator'] },
    { address: '10.0.0.2', roles: ['zookeeper', 'kafka'] },
    { address: '10.0.0.3', roles: ['zookeeper', 'producer'] },
  ],
});
const CLIENTS = ['10.9.0.0/16'];

describe('the firewall rules of a host', () => {
  it('restrict all component ports, and the application port ranges on Spark hosts', () => {
    expect(
      firewallRulesOf('10.0.0.1', CLIENTS, cluster).closed.map(([first, last]) => (first === last ? first : `${first}-${last}`)),
    ).toEqual([...[2181, 2888, 3888, 9092, 7077, 8080, 7078, 8081], ...['4040-4059', '7100-7219']]);
    expect(firewallRulesOf('10.0.0.2', CLIENTS, cluster).closed.flat()).not.toContain(7100);
  });

  it('open only the broker port and the ZooKeeper client port to clients', () => {
    expect(firewallRulesOf('10.0.0.1', CLIENTS, cluster).open).toEqual([
      [2181, 2181],
      [9092, 9092],
    ]);
  });

  it('allow cluster hosts first, then clients, and drop the rest last', () => {
    const order = ['10.0.0.3 ', '10.9.0.0/16', '} drop'];
    const text = renderNftablesScript(firewallRulesOf('10.0.0.2', CLIENTS, cluster));
    const positions = order.map((word) => text.indexOf(word));
    expect(positions).not.toContain(-1);
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
    expect(text).toContain('ip saddr 10.9.0.0/16 tcp dport { 2181, 9092 } accept');
    const commands = renderIptablesScript(firewallRulesOf('10.0.0.2', CLIENTS, cluster)).split('\n');
    expect(commands.indexOf('iptables -A fams_fams -s 10.9.0.0/16 -p tcp --dport 9092 -j RETURN')).toBeGreaterThan(0);
    expect(commands.findLastIndex((line) => line.endsWith('RETURN'))).toBeLessThan(commands.findIndex((line) => line.endsWith('DROP')));
  });

  it('use distinct chain and table names for clusters whose long names share a prefix', () => {
    const named = (name: string): Parameters<typeof renderIptablesScript>[0] => ({
      ...firewallRulesOf('10.0.0.2', CLIENTS, cluster),
      cluster: name,
    });
    const [first, second] = [named('streaming-of-the-site-a'.padEnd(31, 'a')), named('streaming-of-the-site-a'.padEnd(31, 'b'))];
    const chain = (text: string): string => /iptables -N (\S+)/.exec(text)?.[1] ?? '';
    const table = (text: string): string => /^delete table ip (\S+)/m.exec(text)?.[1] ?? '';
    expect(chain(renderIptablesScript(first)).length).toBe(28);
    expect(chain(renderIptablesScript(first))).not.toBe(chain(renderIptablesScript(second)));
    expect(table(renderNftablesScript(first))).not.toBe(table(renderNftablesScript(second)));
  });

  it('start with a comment that says who is allowed, even if there are no clients', () => {
    for (const write of [renderNftablesScript, renderIptablesScript]) {
      expect(write(firewallRulesOf('10.0.0.2', CLIENTS, cluster))).toContain('allow clients on client ports');
      const closed = write(firewallRulesOf('10.0.0.2', [], cluster));
      expect(closed).toContain('allow cluster hosts only. The inventory lists no clients (clients: []).');
      expect(closed).not.toContain('allow clients');
    }
  });
});
