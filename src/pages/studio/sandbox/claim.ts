import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';

/** A fact about a world, expressed so that a lab can check it. */
export interface Claim {
  /** Claims with the same name on several machines are merged into one goal. */
  readonly name: string;
  /** Null for a claim about the cluster. */
  readonly machine: string | null;
  /** A CEL expression that evaluates without error in any world that has this machine. */
  readonly holds: string;
  /** A shell command that succeeds on the machine when `holds` does. Goals prefer it, and hints need `holds`. */
  readonly command?: string;
  readonly text: Translated;
  /** The goal text to use if the claim was true at the start and must become false. */
  readonly opposite?: Translated;
  /** The claim may be only a side effect of what the author intended. */
  readonly minor?: boolean;
  /** Used if the start has the claim named `subject`: a change to what exists may be a repair, whose cure students must find. */
  readonly discreet?: {
    readonly subject: string;
    readonly name: string;
    readonly text: Translated;
    /** The claim that shows a repair to work. If that comes true, any cure will do. */
    readonly outcome?: string;
  };
  /** Corrects a slip, where typing the solution's step again would be refused. `when` is like `holds`. */
  readonly repair?: { readonly when: string; readonly command: string; readonly slip?: 'misnamed' | 'stray' };
}

export type Claims = Generator<Omit<Claim, 'machine'>>;

/** What the claims about a cluster are made from. */
export interface ClusterContext {
  readonly world: World;
  /** The machine whose CIB is asked. */
  readonly witness: string;
  readonly configuration: Element;
  /** The configuration at the lab's start, if there was a cluster. */
  readonly initial: Element | undefined;
  /** The solution's commands. */
  readonly typed: string;
}

export const celText = (text: string): string => (/['\\\p{Cc}]/u.test(text) ? JSON.stringify(text) : `'${text}'`);

export const celList = (texts: readonly string[]): string => `[${texts.map(celText).join(', ')}]`;

/** The CEL syntax to access a map entry: `.key` or `['key']`. */
export const celMember = (key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${celText(key)}]`);

const xpathText = (text: string) => (text.includes('"') ? `'${text}'` : `"${text}"`);

/** XPath predicates. */
export const having = (attributes: Readonly<Record<string, string | undefined>>): string =>
  Object.entries(attributes)
    .map(([name, value = '']) => `[@${name}=${xpathText(value)}]`)
    .join('');

export const celCall = (name: string, ...texts: readonly string[]): string =>
  `${name}(${texts.map(celText).join(', ')})`;

export const celSame = (expression: string, value: string): string =>
  value === '' ? `${expression} == ''` : `same(${expression}, ${celText(value)})`;
