import type { RegexOptions } from '../../../shell/posix-regex';

/** The regular expression of an address or of `s`; an empty one stands for that used last. */
export interface Pattern {
  readonly text: string;
  readonly options: RegexOptions;
}

export type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  | { readonly kind: 'match'; readonly pattern: Pattern }
  /** Only as the second one: so many lines more, or up to a multiple. */
  | { readonly kind: 'more' | 'multiple'; readonly number: number };

/** A piece of what `s` puts in the place of a match. */
export type Piece =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'group'; readonly number: number }
  | { readonly kind: 'case'; readonly letter: string };

export interface Substitution {
  readonly pattern: Pattern;
  readonly replacement: readonly Piece[];
  /** From this match on; 0: not said. */
  readonly number: number;
  readonly isGlobal: boolean;
  readonly prints: boolean;
  readonly runs: boolean;
  readonly file: string | null;
}

/** A command with where it applies. `state` of a range is kept by whoever runs it. */
export interface Command {
  readonly letter: string;
  readonly from: Address | null;
  readonly to: Address | null;
  readonly negated: boolean;
  /** Text of `a i c`, label of `b t T :`, file name of `r R w W`, or command of `e`. */
  readonly text: string;
  /** Exit status of `q Q`, width of `l`. */
  readonly number: number | null;
  readonly substitution?: Substitution;
  readonly table?: ReadonlyMap<string, string>;
  /** Where `{` goes on when it doesn't apply; set when its end is known. */
  end: number;
}
