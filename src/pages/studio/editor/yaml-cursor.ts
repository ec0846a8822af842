import { type Document, isPair, isScalar, isSeq, type Node, type Scalar, visit } from 'yaml';
import { parseLeniently } from '../../../authoring/lab-yaml';

/** The keys from the root of lab.yaml. `-` stands for a list item. */
export type Path = readonly string[];

/** A scalar key or value in lab.yaml. */
export interface YamlScalar {
  /** For a key, the path of its map. */
  readonly path: Path;
  readonly isKey: boolean;
  readonly text: string;
  /** Offsets of the content, excluding quotes and block headers. */
  readonly from: number;
  readonly to: number;
  readonly style: Scalar['type'];
  /** The enclosing map or pair. */
  readonly parent: unknown;
}

export const scalarsOf = (source: string): YamlScalar[] =>
  parseLeniently(source, (document) => scalarsIn(document, source)) ?? [];

function scalarsIn(document: Document, source: string): YamlScalar[] {
  const scalars: YamlScalar[] = [];
  visit(document, {
    Scalar(role, { range, type, value }, above) {
      if (!range) return;
      const isKey = role === 'key';
      const ancestors = (isKey ? above.slice(0, -1) : above) as readonly Node[];
      const path = ancestors.flatMap((node) =>
        isSeq(node) ? '-' : isPair(node) && isScalar(node.key) ? String(node.key.value) : [],
      );
      const quote = type?.startsWith('QUOTE') ? 1 : 0;
      const from = type?.startsWith('BLOCK') ? source.indexOf('\n', range[0]) + 1 || range[1] : range[0] + quote;
      scalars.push({
        path,
        isKey,
        text: String(value),
        from,
        to: range[1] - quote,
        style: type,
        parent: ancestors.at(-1),
      });
    },
  });
  return scalars;
}

/** The position of the cursor in the YAML structure. */
export interface Cursor {
  readonly path: Path;
  readonly isKey: boolean;
  /** The key or value up to the cursor. */
  readonly before: string;
  /** The keys already present in the same map. */
  readonly siblings: readonly string[];
}

const MARK = 'ǂ';

/**
 * Locates the cursor in a line that may not be valid YAML yet. It inserts a marker (as a key, if the word stands alone)
 * and looks for the marker in the parsed document.
 */
export function cursorAt(source: string, offset: number): Cursor | null {
  const [head, tail] = [source.slice(0, offset), source.slice(offset)];
  const find = (inserted: string) => {
    const scalars = scalarsOf(head + inserted + tail);
    return { scalars, scalar: scalars.find(({ text }) => text.includes(MARK)) };
  };
  const asValue = find(MARK);
  const alone = /^ *(?:- +)?\w*$/.test(head.slice(head.lastIndexOf('\n') + 1)) && /^ *(?:\n|$)/.test(tail);
  const { scalars, scalar } = alone && (asValue.scalar?.style ?? 'PLAIN') === 'PLAIN' ? find(`${MARK}: `) : asValue;
  if (!scalar) return null;
  const siblings = scalars.filter(({ isKey, parent }) => isKey && parent === scalar.parent).map(({ text }) => text);
  return { path: scalar.path, isKey: scalar.isKey, before: head.slice(scalar.from), siblings };
}

/** The embedded language of the value at a path, if any. */
export function languageAt(path: Path): 'cel' | 'shell' | null {
  const key = path.at(-1) ?? '';
  if (path[0] === 'variables') return null;
  if (['holds', 'when', 'settling', 'answer'].includes(key)) return 'cel';
  return ['run', 'type', 'command'].includes(key) ? 'shell' : null;
}
