// Pure: renders the firewall rules of one host as an nftables or iptables script. Rerunning a script replaces its earlier rules.
import type { HostName } from '../model/cluster.js';
import { sha256 } from '../util/sha256.js';

/** An inclusive range. */
export type PortInterval = readonly [number, number];

export interface FirewallRules {
  readonly cluster: string;
  readonly host: HostName;
  readonly members: readonly string[];
  readonly clients: readonly string[];
  /** Ports open to clients. */
  readonly open: readonly PortInterval[];
  /** Ports restricted to cluster hosts, except that clients may reach those in `open`. */
  readonly closed: readonly PortInterval[];
}

const formatRange = ([first, last]: PortInterval, separator: string): string =>
  first === last ? String(first) : `${first}${separator}${last}`;

const headerComment = ({ cluster, host, clients }: FirewallRules): readonly string[] => [
  clients.length > 0
    ? `# Firewall rules for cluster ${cluster} on ${host}: allow cluster hosts, allow clients on client ports, drop all others.`
    : `# Firewall rules for cluster ${cluster} on ${host}: allow cluster hosts only. The inventory lists no clients (clients: []).`,
  '# Other ports, including SSH, are not affected.',
];

export function renderNftablesScript(rules: FirewallRules): string {
  const { members, clients, open, closed } = rules;
  const table = `ip ${tableNameOf(rules)}`;
  const ports = (ranges: readonly PortInterval[]): string => `{ ${ranges.map((port) => formatRange(port, '-')).join(', ')} }`;
  return [
    '#!/usr/sbin/nft -f',
    ...headerComment(rules),
    `table ${table}`,
    `delete table ${table}`,
    `table ${table} {`,
    '  chain input {',
    '    type filter hook input priority 0; policy accept;',
    '    iifname "lo" accept',
    ...members.map((address) => `    ip saddr ${address} accept`),
    ...(open.length === 0 ? [] : clients.map((address) => `    ip saddr ${address} tcp dport ${ports(open)} accept`)),
    `    tcp dport ${ports(closed)} drop`,
    '  }',
    '}',
    '',
  ].join('\n');
}

const tableNameOf = ({ cluster }: FirewallRules): string => `fams_${cluster.replaceAll('-', '_')}`;

/** Chain names are limited to 28 characters. The hash keeps clusters with a common name prefix from flushing each other's chain. */
function chainNameOf(rules: FirewallRules): string {
  const name = tableNameOf(rules);
  return name.length <= 28 ? name : `${name.slice(0, 19)}_${sha256(name).slice(0, 8)}`;
}

export function renderIptablesScript(rules: FirewallRules): string {
  const { members, clients, open, closed } = rules;
  const chain = chainNameOf(rules);
  const add = (rule: string): string => `iptables -A ${chain} ${rule}`;
  const portMatches = (ranges: readonly PortInterval[]): readonly string[] =>
    ranges.map((port) => `-p tcp --dport ${formatRange(port, ':')}`);
  return [
    '#!/bin/sh',
    ...headerComment(rules),
    'set -e',
    `iptables -N ${chain} 2>/dev/null || iptables -F ${chain}`,
    add('-i lo -j RETURN'),
    ...members.map((address) => add(`-s ${address} -j RETURN`)),
    ...clients.flatMap((address) => portMatches(open).map((ports) => add(`-s ${address} ${ports} -j RETURN`))),
    ...portMatches(closed).map((ports) => add(`${ports} -j DROP`)),
    `iptables -C INPUT -j ${chain} 2>/dev/null || iptables -I INPUT -j ${chain}`,
    '',
  ].join('\n');
}
