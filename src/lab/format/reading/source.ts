import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  visit,
  type YAMLError,
} from 'yaml';
import { entryOf } from '../../../kernel/records';
import type { Mistake } from '../../../text/mistake';
import { LIMITS } from '../limits';
import { FILES, within, YAML } from '../mistakes';
import { LabError, type Place, type Problem, problemIn } from '../problem';
import { isTooDeep } from './depth';

/** Keys and indices from the top of `lab.yaml`. */
export type Path = readonly PropertyKey[];

const FILE = 'lab.yaml';
const DEPTH_MAX = 16;

/** The parsed `lab.yaml`, with the position of each value. */
export class Source {
  readonly value: unknown;
  readonly #text: string;
  readonly #lines = new LineCounter();
  readonly #document: Document;

  /** Throws LabError. */
  constructor(text: string) {
    // Word processors insert no-break spaces, which are not white space in YAML.
    this.#text = text.replaceAll('\u00a0', ' ');
    if (isTooDeep(this.#text)) throw this.#endless();
    try {
      this.#document = parseDocument(this.#text, {
        lineCounter: this.#lines,
        prettyErrors: false,
        logLevel: 'error',
        uniqueKeys: false,
      });
      this.#checkSyntax();
      this.value = this.#document.toJS();
    } catch (error) {
      // The library throws this when aliases expand too far.
      if (!(error instanceof ReferenceError)) throw error;
      throw this.#endless();
    }
    if (this.value === null) throw new LabError([problemIn(FILE, FILES.empty())]);
  }

  #checkSyntax(): void {
    // Report only the first syntax error, since the others follow from it. To the library an unquoted `!idle` is only a warning.
    const error = this.#document.errors[0] ?? this.#document.warnings.find(({ code }) => code === 'TAG_RESOLVE_FAILED');
    if (error) {
      const place = this.#at(this.#cause(error));
      throw new LabError([{ ...place, ...syntaxMistake(error, this.#line(place)) }]);
    }
    const refusal = ({ range }: Node, mistake: (line: string) => Mistake) => {
      const place = this.#at(range?.[0] ?? 0);
      return new LabError([{ ...place, ...mistake(this.#line(place).trim()) }]);
    };
    const anchors = new Set<string | undefined>();
    visit(this.#document, {
      Node: (_, node) => {
        anchors.add(node.anchor);
        if (isAlias(node) && !anchors.has(node.source)) throw refusal(node, YAML.quote);
        // The library's own duplicate-key check is quadratic.
        const keys = new Set<unknown>();
        for (const { key } of isMap(node) ? node.items : []) {
          // `{{name}}` without quotes is a map whose key is a map.
          if (!isScalar(key)) throw refusal(node, YAML.quote);
          if (keys.has(key.value)) throw refusal(key, YAML.twice);
          keys.add(key.value);
        }
      },
    });
  }

  /** An unclosed quote or bracket is reported far after the place where it was opened. */
  #cause({ pos: [noticed], message }: YAMLError): number {
    let opened = noticed;
    if (!/closing|end with a/.test(message)) return opened;
    visit(this.#document, {
      Node: (_, { range }) => {
        const closer = entryOf({ '"': '"', "'": "'", '[': ']', '{': '}' }, this.#text.charAt(range?.[0] ?? 0));
        if (range && closer && range[0] < noticed && !this.#text.slice(range[0] + 1, range[1]).endsWith(closer))
          opened = range[0];
      },
    });
    return opened;
  }

  /** Maps every string of the value. Aliases are expanded here, so their size is limited here. Throws LabError. */
  mapTexts(change: (text: string, path: Path) => unknown): unknown {
    let room = LIMITS.text * 4;
    const map = (part: unknown, path: Path): unknown => {
      room -= 8 + (typeof part === 'string' ? part.length : 0);
      if (room < 0 || path.length > DEPTH_MAX) throw this.#endless();
      if (typeof part === 'string') return change(part, path);
      if (Array.isArray(part)) return part.map((entry, at) => map(entry, [...path, at]));
      if (typeof part !== 'object' || part === null) return part;
      return Object.fromEntries(Object.entries(part).map(([key, entry]) => [key, map(entry, [...path, key])]));
    };
    return map(this.value, []);
  }

  valueAt(path: Path): unknown {
    return path.reduce<unknown>(
      (part, key) => entryOf(part as Record<string, unknown> | null | undefined, String(key)),
      this.value,
    );
  }

  /** The position of a value or of its nearest existing ancestor, or of `word` inside it. */
  place(path: Path, word?: string): Place {
    let node: unknown = this.#document.contents;
    let offset = 0;
    for (const key of path) {
      const pair = isMap(node)
        ? node.items.find((each) => isScalar(each.key) && String(each.key.value) === key)
        : undefined;
      const head = isSeq(node) ? node.items[Number(key)] : pair?.key;
      if (!isNode(head)) break;
      offset = head.range?.[0] ?? offset;
      node = pair ? pair.value : head;
    }
    const found = word && isNode(node) ? this.#text.slice(offset, node.range?.[1]).indexOf(word) : 0;
    return this.#at(offset + Math.max(found, 0));
  }

  /** Names a field for the author. List entries that have an id are named by it. */
  problem(path: Path, mistake: Mistake, word?: string): Problem {
    const names = path.map((key, at) => {
      const id = typeof key === 'number' ? this.valueAt([...path.slice(0, at + 1), 'id']) : undefined;
      return typeof id === 'string' ? id : String(key);
    });
    return { ...this.place(path, word), ...within(names.join('.'), mistake) };
  }

  #at(offset: number): Place {
    const { line, col } = this.#lines.linePos(offset);
    return { file: FILE, line: Math.max(line, 1), column: Math.max(col, 1) };
  }

  #line({ line }: Place): string {
    return this.#text.split('\n')[line - 1] ?? '';
  }

  #endless(): LabError {
    return new LabError([{ ...this.#at(Math.max(this.#text.search(/\*\w/), 0)), ...YAML.endless() }]);
  }
}

function syntaxMistake({ code, message }: YAMLError, whole: string): Mistake {
  const line = whole.trim();
  if (code === 'TAB_AS_INDENT' || /^ *\t/.test(whole)) return YAML.tab();
  if (line.startsWith('```')) return YAML.fence();
  if (code === 'BAD_DQ_ESCAPE') return YAML.escape(line);
  const hasColon = code === 'BLOCK_IN_FLOW' || (code === 'BLOCK_AS_IMPLICIT_KEY' && line.split(/:(?: |$)/).length > 2);
  const beginsBadly =
    code === 'TAG_RESOLVE_FAILED' || code === 'BAD_SCALAR_START' || message.includes('scalar at node end');
  return hasColon || beginsBadly || line.includes('{{') ? YAML.quote(line) : YAML.syntax(message, line);
}
