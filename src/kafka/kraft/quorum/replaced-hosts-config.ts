import type { ComponentSettings } from '../../../model/cluster.js';
import { formatPropertyLines } from '../../../service-files/formats/properties.js';

type Config = ComponentSettings['config'];

const KEY = 'max.connections.per.ip.overrides';

/** Starts the comment line that lists the blocked addresses. They are read back from it, as `KEY` may also hold inventory limits. */
const HEADING = '# --- Replaced hosts, whose connections are refused: ';

/** Adds a limit of 0 connections for each address. A limit that the inventory sets for the same address wins. */
export function blockReplacedHosts(config: Config, addresses: readonly string[]): Config {
  if (addresses.length === 0) return config;
  const configured = (config[KEY] ?? '').split(',').flatMap((entry) => entry.trim() || []);
  const limited = new Set(configured.map((entry) => entry.slice(0, entry.lastIndexOf(':'))));
  return { ...config, [KEY]: [...configured, ...addresses.filter((ip) => !limited.has(ip)).map((ip) => `${ip}:0`)].join(',') };
}

/** Empty if there are no addresses, so that the file does not change in a cluster that never replaced a host. */
export const renderReplacedHostsConfig = (config: Config, addresses: readonly string[]): string =>
  addresses.length === 0
    ? ''
    : `\n\n${HEADING}${addresses.join(' ')}\n${formatPropertyLines([[KEY, blockReplacedHosts(config, addresses)[KEY] ?? '']])}`;

export const readReplacedHosts = (text: string): readonly string[] =>
  text
    .split('\n')
    .find((line) => line.startsWith(HEADING))
    ?.slice(HEADING.length)
    .split(' ') ?? [];
