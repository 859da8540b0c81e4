// Converts YAML nodes to plain values. The library's own conversion throws on an alias bomb, accepts cycles and reports no positions.
import { isAlias, isMap, isScalar, type ParsedNode } from 'yaml';
import type { TextPosition } from '../../model/cluster.js';
import type { KeyPath } from './path.js';
import { isObject } from '../../util/json.js';

/** A problem at the YAML level, found before schema validation. */
export interface YamlSyntaxProblem {
  readonly offset: number;
  /** Overrides `offset` for a problem found while the text was normalized, before parsing. */
  readonly position?: TextPosition;
  readonly path: KeyPath;
  readonly message: string;
  readonly hint?: string;
}

/** Maximum total number of values that aliases may expand to. */
const MAX_ALIASED_VALUES = 10_000;

interface PlainValues {
  readonly value: unknown;
  readonly faults: readonly YamlSyntaxProblem[];
  readonly targets: ReadonlyMap<unknown, ParsedNode>;
}

export function yamlToPlainValues(root: ParsedNode | null): PlainValues {
  const walker = new NodeWalker();
  const value = walker.value(root, []);
  // As in Docker Compose, a top-level `x-` key only holds anchors.
  const own = isObject(value) ? Object.fromEntries(Object.entries(value).filter(([key]) => !key.startsWith('x-'))) : value;
  return { value: own, faults: walker.faults, targets: walker.targets };
}

/** A quoted `<<` is an ordinary key. */
export const isMergeKey = (key: unknown): boolean => isScalar(key) && key.value === '<<' && key.type === 'PLAIN';

class NodeWalker {
  readonly faults: YamlSyntaxProblem[] = [];
  readonly targets = new Map<unknown, ParsedNode>();
  /** Nodes are visited in file order, so an alias resolves to the closest preceding anchor. */
  private readonly anchors = new Map<string, ParsedNode>();
  private readonly ancestors = new Set<unknown>();
  private aliasDepth = 0;
  private aliasedValues = 0;

  value(node: ParsedNode | null, path: KeyPath): unknown {
    if (node === null) return null;
    if (isAlias(node)) return this.alias(node, path);
    if (this.aliasDepth > 0) this.aliasedValues++;
    else if (node.anchor !== undefined) this.anchors.set(node.anchor, node);
    if (isScalar(node)) return node.value;
    this.ancestors.add(node);
    const value = isMap<ParsedNode, ParsedNode | null>(node) ? this.mapping(node.items, path) : this.list(node.items, path);
    this.ancestors.delete(node);
    return value;
  }

  private list(items: readonly unknown[], path: KeyPath): unknown[] {
    return items.map((item, i) => this.value(item as ParsedNode | null, [...path, i]));
  }

  private mapping(items: readonly { readonly key: ParsedNode; readonly value: ParsedNode | null }[], path: KeyPath): object {
    const entries = new Map<string, unknown>();
    let merged: readonly object[] | undefined;
    for (const { key, value } of items) {
      const name = isScalar(key) ? String(key.value) : '';
      const at = [...path, name];
      if (isMergeKey(key) && merged !== undefined)
        this.fault(key, at, 'duplicate key', 'Merge several mappings with one key: "<<: [*a, *b]".');
      else if (isMergeKey(key)) merged = this.mergedMappings(value ?? key, at);
      else if (entries.has(name)) this.fault(key, at, 'duplicate key', 'Remove the duplicate.');
      // Assigning `__proto__` would set the prototype instead of a property.
      else if (name === '__proto__') this.fault(key, at, 'unknown key');
      else entries.set(name, this.value(value, at));
    }
    for (const [name, value] of (merged ?? []).flatMap((mapping) => Object.entries(mapping)))
      if (!entries.has(name)) entries.set(name, value);
    return Object.fromEntries(entries);
  }

  /** The mapping's own keys win, and then the first of these that has a key. */
  private mergedMappings(node: ParsedNode, path: KeyPath): readonly object[] {
    // An alias that has no value is already reported.
    const values = [this.value(node, path)].flat().filter((value) => value !== undefined);
    if (!values.every(isObject))
      this.fault(node, path, 'must be a mapping or a list of mappings', 'Use the alias of a mapping: "<<: *defaults".');
    return values.filter(isObject);
  }

  private alias(node: ParsedNode & { readonly source: string }, path: KeyPath): unknown {
    // An alias within an aliased value keeps its target, even if the anchor has been redefined since.
    const target = this.targets.get(node) ?? this.anchors.get(node.source);
    if (target === undefined || this.ancestors.has(target)) {
      const [message, hint] = target
        ? ['this alias refers to a value that contains it', 'Replace the alias with a value.']
        : ['this alias refers to an undefined anchor', 'Define the anchor earlier in the file, or replace the alias with a value.'];
      this.fault(node, path, message, hint);
      return undefined;
    }
    if (this.aliasedValues > MAX_ALIASED_VALUES) return undefined;
    this.targets.set(node, target);
    this.aliasDepth++;
    this.aliasedValues++;
    const value = this.value(target, path);
    this.aliasDepth--;
    if (this.aliasedValues > MAX_ALIASED_VALUES && this.aliasDepth === 0)
      this.fault(node, path, `aliases expand to more than ${MAX_ALIASED_VALUES} values`, 'Write the inventory without aliases.');
    return value;
  }

  private fault(node: ParsedNode, path: KeyPath, message: string, hint?: string): void {
    // Problems in an aliased value were already reported at its anchor.
    if (this.aliasDepth > 0) return;
    this.faults.push({ offset: node.range[0], path, message, ...(hint !== undefined && { hint }) });
  }
}
