import { type Document, isPair, isScalar, isSeq, type Node, type Scalar, visit } from 'yaml';
import { skim } from '../lab-yaml';

/** Keys from the top of lab.yaml; `-` is an item of a list. */
export type Path = readonly string[];

/** A key or a value of lab.yaml. */
export interface Word {
  /** Of a key: the way to its map. */
  readonly path: Path;
  readonly isKey: boolean;
  readonly text: string;
  /** Offsets, within its quotes and below the head of its block. */
  readonly from: number;
  readonly to: number;
  readonly style: Scalar['type'];
  /** The map or pair that it stands in. */
  readonly parent: unknown;
}

export const wordsOf = (source: string): Word[] => skim(source, (document) => wordsIn(document, source)) ?? [];

function wordsIn(document: Document, source: string): Word[] {
  const words: Word[] = [];
  visit(document, {
    Scalar(role, { range, type, value }, above) {
      if (!range) return;
      const isKey = role === 'key';
      const way = (isKey ? above.slice(0, -1) : above) as readonly Node[];
      const path = way.flatMap((node) =>
        isSeq(node) ? '-' : isPair(node) && isScalar(node.key) ? String(node.key.value) : [],
      );
      const quote = type?.startsWith('QUOTE') ? 1 : 0;
      const from = type?.startsWith('BLOCK') ? source.indexOf('\n', range[0]) + 1 || range[1] : range[0] + quote;
      words.push({ path, isKey, text: String(value), from, to: range[1] - quote, style: type, parent: way.at(-1) });
    },
  });
  return words;
}

/** Where the cursor is. */
export interface Place {
  readonly path: Path;
  readonly isKey: boolean;
  /** The key or value up to the cursor. */
  readonly before: string;
  /** Keys that its map has already. */
  readonly siblings: readonly string[];
}

const MARK = 'ǂ';

/** Half a line is no YAML: a mark is put at the cursor, a word that stands alone is made a key, and the parser says where that is. */
export function placeAt(source: string, offset: number): Place | null {
  const [head, tail] = [source.slice(0, offset), source.slice(offset)];
  const find = (inserted: string) => {
    const words = wordsOf(head + inserted + tail);
    return { words, word: words.find(({ text }) => text.includes(MARK)) };
  };
  const asItIs = find(MARK);
  const alone = /^ *(?:- +)?\w*$/.test(head.slice(head.lastIndexOf('\n') + 1)) && /^ *(?:\n|$)/.test(tail);
  const { words, word } = alone && (asItIs.word?.style ?? 'PLAIN') === 'PLAIN' ? find(`${MARK}: `) : asItIs;
  if (!word) return null;
  const siblings = words.filter(({ isKey, parent }) => isKey && parent === word.parent).map(({ text }) => text);
  return { path: word.path, isKey: word.isKey, before: head.slice(word.from), siblings };
}

/** The language of the value at a path, where it has one of its own. */
export function languageAt(path: Path): 'cel' | 'shell' | null {
  const key = path.at(-1) ?? '';
  if (path[0] === 'variables') return null;
  if (['holds', 'when', 'settling', 'answer'].includes(key)) return 'cel';
  return ['run', 'type', 'command'].includes(key) ? 'shell' : null;
}
