import type { Translated } from '../../../text/translated';

/** A fact about a world, expressed so that a lab can check it. */
export interface Claim {
  /** Claims with the same name on several machines are merged into one goal. */
  readonly name: string;
  /** Null for a claim about the cluster. */
  readonly machine: string | null;
  /** A CEL expression that evaluates without error in any world that has this machine. */
  readonly holds: string;
  readonly text: Translated;
  /** The goal text to use if the claim was true at the start and must become false. */
  readonly opposite?: Translated;
  /** The claim may be only a side effect of what the author intended. */
  readonly minor?: boolean;
  /** Used if the start has the claim named `subject`: a change to what exists may be a repair, whose cure students must find. */
  readonly discreet?: { readonly subject: string; readonly name: string; readonly text: Translated };
  /** Corrects a slip, where typing the solution's step again would be refused. `when` is like `holds`. */
  readonly repair?: { readonly when: string; readonly command: string };
}

export const celText = (text: string): string => (/['\\\p{Cc}]/u.test(text) ? JSON.stringify(text) : `'${text}'`);

export const celList = (texts: readonly string[]): string => `[${texts.map(celText).join(', ')}]`;

/** The CEL syntax to access a map entry: `.key` or `['key']`. */
export const celMember = (key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${celText(key)}]`);
