import type { Explanation } from '../../explain/explanation';

/** What a search tells of itself. */
export type ExplainReport =
  | { readonly done: number; readonly of: number }
  /** The cause is reported before the repair is looked for. Null if nothing fails any more (`isSolved`), or the lines can't be replayed. */
  | { readonly explanation: Explanation | null; readonly isFinal: boolean; readonly isSolved?: boolean }
  | { readonly error: string };
