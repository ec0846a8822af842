import { isAnchored } from './cost';
import { PatternLimitError } from './limit';
import type { Atom, Node, Repeat, Syntax } from './parse';

/** Counted repeats are written out, so a short pattern can make a long program. */
const NODES_MAX = 100_000;

type Operation =
  | 'character'
  | 'assertion'
  /** Tries `next`, and then `other`. */
  | 'branch'
  /** Set and unset the bound of a group. */
  | 'save'
  | 'clear'
  /** Enclose an optional round of a repeat, which fails unless it consumes something. */
  | 'enter'
  | 'leave'
  /** Lookaround: `other` must match here, or must not. */
  | 'require'
  | 'forbid'
  | 'backreference'
  | 'match';

/** All operations share one class, which keeps the matcher's loop fast. */
export class Instruction {
  next: Instruction = this;
  other: Instruction = this;
  /** The number of its branch, bound or group. */
  number = 0;
  atom: AtomTest | null = null;
  isBackward = false;
  ignoreCase = false;

  constructor(readonly operation: Operation) {}
}

export class AtomTest {
  readonly #regex: RegExp;
  /** 1 for each ASCII character that matches. */
  readonly ascii: Uint8Array;

  constructor({ source, flags }: Atom) {
    this.#regex = new RegExp(source, `${flags}y`);
    this.ascii = new Uint8Array(128).map((_, code) => Number(this.matchesAt(String.fromCharCode(code), 0)));
  }

  matchesAt(text: string, at: number): boolean {
    this.#regex.lastIndex = at;
    return this.#regex.test(text);
  }
}

const instruction = (operation: Operation, fields: Partial<Instruction>) =>
  Object.assign(new Instruction(operation), fields);

/** A pattern as a graph of instructions. */
export class Program {
  readonly start: Instruction;
  readonly groups: number;
  readonly isAnchored: boolean;
  branches = 0;
  hasBackreference = false;
  size = 0;
  readonly #atoms = new Map<string, AtomTest>();

  constructor(
    { root, names }: Syntax,
    readonly isUnicode: boolean,
    /** The longest match counts, a group keeps its text from an earlier round, and an unset group matches nothing. */
    readonly isPosix: boolean,
  ) {
    this.groups = names.length;
    this.isAnchored = isAnchored(root);
    this.start = this.#compile(root, new Instruction('match'), false);
  }

  /** Gives the first instruction of `node`, whose last leads to `next`. Lookbehind reads the text backward. */
  #compile(node: Node, next: Instruction, isBackward: boolean): Instruction {
    this.#grow(1);

    switch (node.kind) {
      case 'character':
      case 'assertion':
        return instruction(node.kind, { next, isBackward, atom: this.#atom(node) });
      case 'sequence': {
        const parts = isBackward ? node.parts : node.parts.toReversed();
        return parts.reduce((rest, part) => this.#compile(part, rest, isBackward), next);
      }
      case 'alternation':
        return node.parts
          .map((part) => this.#compile(part, next, isBackward))
          .reduceRight((other, first) => instruction('branch', { next: first, other, number: this.branches++ }));
      case 'group': {
        const close = instruction('save', { next, number: 2 * node.number + (isBackward ? 0 : 1) });
        return instruction('save', { next: this.#compile(node.body, close, isBackward), number: close.number ^ 1 });
      }
      case 'lookaround': {
        const other = this.#compile(node.body, new Instruction('match'), node.isBehind);
        return instruction(node.isNegated ? 'forbid' : 'require', { next, other });
      }
      case 'backreference':
        this.hasBackreference = true;
        return instruction('backreference', { next, isBackward, number: node.number, ignoreCase: node.ignoreCase });
      case 'repeat':
        return this.#repeat(node, next, isBackward);
    }
  }

  #repeat({ body, min, max, isLazy, groups }: Repeat, exit: Instruction, isBackward: boolean): Instruction {
    const bounds = this.isPosix ? [] : groups.flatMap((group) => [2 * group, 2 * group + 1]);
    const round = (after: Instruction) => {
      this.#grow(groups.length);
      const first = this.#compile(body, after, isBackward);
      return bounds.reduce((next, number) => instruction('clear', { next, number }), first);
    };
    const optionalRound = (next: Instruction) =>
      body.kind === 'character' ? round(next) : instruction('enter', { next: round(instruction('leave', { next })) });

    // As recorded, GNU's tools fill a counted group with as many rounds as they can, even empty ones.
    // A single optional round after required ones is the exception.
    const countsFirst = this.isPosix && max < Infinity && groups.length > 0 && (min === 0 || max - min > 1);
    let start = exit;
    let rounds = exit;
    for (let left = max === Infinity ? 1 : max - min; left > 0; left--) {
      const branch = instruction('branch', { number: this.branches++ });
      rounds = countsFirst ? round(rounds) : optionalRound(max === Infinity ? branch : start);
      const fewer = countsFirst ? start : exit;
      branch.next = isLazy ? fewer : rounds;
      branch.other = isLazy ? rounds : fewer;
      start = branch;
    }

    for (let left = min; left > 0; left--) start = round(start);
    return start;
  }

  #grow(nodes: number): void {
    this.size += nodes;
    if (this.size > NODES_MAX) throw new PatternLimitError();
  }

  #atom(atom: Atom): AtomTest {
    const key = `${atom.flags}/${atom.source}`;
    const test = this.#atoms.get(key) ?? new AtomTest(atom);
    this.#atoms.set(key, test);
    return test;
  }
}
