import type { Translated } from '../../../lab/format/schema';

/** Something that is so in a world, as a lab can ask for it. */
export interface Claim {
  /** Claims of several machines with the same name make one goal. */
  readonly name: string;
  /** Null: it is of the cluster. */
  readonly machine: string | null;
  /** CEL that has an answer in every world with that machine. */
  readonly holds: string;
  readonly text: Translated;
  /** What a goal says when it was so at the start and must end. */
  readonly opposite?: Translated;
  /** It may be a side effect of what was meant. */
  readonly minor?: boolean;
}

export const celText = (text: string): string => (/['\\\p{Cc}]/u.test(text) ? JSON.stringify(text) : `'${text}'`);

export const celList = (texts: readonly string[]): string => `[${texts.map(celText).join(', ')}]`;

/** How a map's entry is named behind the map. */
export const celMember = (key: string): string => (/^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${celText(key)}]`);
