import { describe, expect, it } from 'vitest';
import { renderDemoInventory } from '../../../src/inventory/local.js';
import { parse, refused } from './read.js';

const inventory = (metrics: string, rest = 'hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]'): string =>
  `cluster: fams\nmetrics: ${metrics}\n${rest}\n`;
const problems = (text: string): readonly string[] => refused(text).problems.map(({ path, message }) => `${path}: ${message}`);

describe('the metrics ports', () => {
  it.each([
    ['{ brokerPort: 9092 }', 'metrics.brokerPort: port 9092 is already used as the broker port of kafka on hosts[0]'],
    ['{ quorumPort: 2181 }', 'metrics.quorumPort: port 2181 is already used as the client port of zookeeper on hosts[0]'],
    ['{ brokerPort: 9405 }', 'metrics.brokerPort: port 9405 is already used as the metrics port of zookeeper on hosts[0]'],
    ['{ quorumPort: 9404 }', 'metrics.quorumPort: port 9404 is already used as the metrics port of kafka on hosts[0]'],
    ['{ brokerPort: 7110 }', 'metrics.brokerPort: port 7110 is already used by Spark applications (ports 7100 to 7219)'],
  ])('are refused once for %s', (metrics, problem) => {
    expect(problems(inventory(metrics))).toEqual([problem]);
  });

  it('are refused when a default collides with the port of one host', () => {
    const hosts = 'hosts: [10.0.0.1, { address: 10.0.0.2, kafka: { ports: { broker: 9405 } } }, 10.0.0.3]';
    expect(problems(inventory('true', hosts))).toEqual(['metrics: port 9405 is already used as the broker port of kafka on hosts[1]']);
  });

  it('may be equal if brokers and quorum members run on different hosts', () => {
    const hosts = 'hosts: [{ address: 10.0.0.1, roles: [zookeeper] }, { address: 10.0.0.2, roles: [kafka] }]';
    expect(parse(inventory('{ quorumPort: 9404 }', hosts)).cluster.metrics).toEqual({ quorumPort: 9404 });
  });

  it('need one address per host in a local cluster', () => {
    const local = (addresses: readonly string[]): string =>
      `${renderDemoInventory({ name: 'fams', root: '/srv/demo', addresses })}metrics: true\n`;
    expect(parse(local(['127.0.0.1', '127.0.0.2', '127.0.0.3'])).cluster.metrics).toBeDefined();
    expect(problems(local(['127.0.0.1']))).toEqual(['metrics: needs one address per host, but hosts[0] and hosts[1] share one']);
  });
});
