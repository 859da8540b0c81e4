// Changes the address of a host in the inventory text, preserving comments, order and formatting.
import { isMap, isScalar, isSeq, parseDocument, type Node, type Pair, type YAMLMap } from 'yaml';

export interface AddressChange {
  readonly from: string;
  readonly to: string;
  /** Node ids to write into the host's entry, by inventory key such as `brokerId`. Keys that the entry already has are kept. */
  readonly ids: Readonly<Record<string, number>>;
}

interface Edit {
  readonly at: number;
  readonly end: number;
  readonly text: string;
}

/** @returns null if no host has that name or address, or if its entry cannot be edited on its own */
export function changeHostAddress(text: string, { from, to, ids }: AddressChange): string | null {
  const hosts = parseDocument(text).get('hosts');
  if (!isSeq(hosts)) return null;
  for (const entry of hosts.items) {
    if (isScalar(entry) && String(entry.value) === from) {
      const pairs = Object.entries({ address: to, ...ids }).map(([key, value]) => `${key}: ${value}`);
      return applyEdits(text, [replaceNode(entry, `{ ${pairs.join(', ')} }`)]);
    }
    if (!isMap(entry) || !['name', 'address'].some((key) => textOf(entry, key) === from)) continue;
    // Other hosts may merge an anchored entry, and would get its ids too.
    const edits = entry.anchor === undefined ? mappingEdits(text, entry, { from, to, ids }) : [];
    return edits.length === 0 ? null : applyEdits(text, edits);
  }
  return null;
}

/** For a host that is known by its address. */
export function changeApplicationHosts(text: string, { from, to }: AddressChange): string {
  const applications = parseDocument(text).get('applications');
  const entries = isSeq(applications) ? applications.items.filter((entry) => isMap(entry)) : [];
  const references = entries.flatMap((entry): readonly unknown[] => {
    const hosts = entry.get('hosts');
    return [entry.get('host', true), ...(isSeq(hosts) ? hosts.items : [])];
  });
  return applyEdits(
    text,
    references.flatMap((node) => (isScalar(node) && String(node.value) === from ? [replaceNode(node, to)] : [])),
  );
}

const START = 0;
const END = 1;

function textOf(mapping: YAMLMap, key: string): string | null {
  const node = mapping.get(key, true);
  return isScalar(node) ? String(node.value) : null;
}

function replaceNode(node: Node, text: string): Edit {
  if (!node.range) throw new Error('parsed YAML node has no range');
  return { at: node.range[START], end: node.range[END], text };
}

function mappingEdits(text: string, host: YAMLMap, { to, ids }: AddressChange): readonly Edit[] {
  const address = host.get('address', true);
  if (!isScalar(address)) return [];
  const old = String(address.value);
  const ssh = host.get('ssh');
  const sshHost = isMap(ssh) ? ssh.get('host', true) : undefined;
  const missing = Object.entries(ids).filter(([key]) => !host.has(key));
  const added = missing.map(([key, value]) => `${separatorIn(text, host)}${key}: ${value}`).join('');
  return [
    replaceNode(address, `${to}${added}`),
    // Update `name` and `ssh.host` only if they equal the old address.
    ...[host.get('name', true), sshHost].flatMap((node) => (isScalar(node) && String(node.value) === old ? [replaceNode(node, to)] : [])),
  ];
}

/** Returns the separator between keys of this mapping: a comma, or a newline indented like its first key. */
function separatorIn(text: string, host: YAMLMap): string {
  if (host.flow === true) return ', ';
  const [first] = host.items as readonly Pair<Node>[];
  const at = first?.key.range?.[START] ?? 0;
  const column = at - (text.lastIndexOf('\n', at - 1) + 1);
  return `\n${' '.repeat(column)}`;
}

const applyEdits = (text: string, edits: readonly Edit[]): string =>
  edits.toSorted((a, b) => b.at - a.at).reduce((result, edit) => result.slice(0, edit.at) + edit.text + result.slice(edit.end), text);
