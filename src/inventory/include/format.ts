// Prints a merged inventory as one YAML file.
import { Document, Pair, Scalar, YAMLMap, YAMLSeq, type Node, type ScalarTag } from 'yaml';
import { isObject } from '../../util/json.js';
import type { KeyPath } from '../text/path.js';
import { placeOf, type InventorySource } from './source.js';

/** A number stays as it was written, because YAML would round a long and turn 1.10 into 1.1. */
class WrittenNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const WRITTEN_NUMBER: ScalarTag = {
  tag: '!written',
  default: true,
  identify: (value) => value instanceof WrittenNumber,
  resolve: (text) => text,
  stringify: ({ value }) => (value instanceof WrittenNumber ? value.text : ''),
};

/** A comment gives the origin of each part that comes from an included file. */
export function formatMergedInventory(source: InventorySource): string {
  const commentAt = (path: KeyPath): string | null => {
    const origin = source.originOf(path);
    const isWholePart = origin.children === undefined && source.originOf(path.slice(0, -1)).children !== undefined;
    return isWholePart && origin.file !== source.files.top ? ` ${placeOf(origin, 'key')}` : null;
  };
  const withComment = (node: Node, path: KeyPath): Node => Object.assign(node, { commentBefore: commentAt(path) });
  const nodeOf = (value: unknown, path: KeyPath): Node => {
    if (Array.isArray(value))
      return Object.assign(new YAMLSeq(), { items: value.map((item, i) => withComment(nodeOf(item, [...path, i]), [...path, i])) });
    if (!isObject(value)) return new Scalar(typeof value === 'number' ? new WrittenNumber(source.rawText(path) ?? String(value)) : value);
    const items = Object.entries(value).map(
      ([key, item]) => new Pair(withComment(new Scalar(key), [...path, key]), nodeOf(item, [...path, key])),
    );
    return Object.assign(new YAMLMap(), { items });
  };
  return new Document(nodeOf(source.value, []), { customTags: [WRITTEN_NUMBER] }).toString({ lineWidth: 0, singleQuote: true });
}
