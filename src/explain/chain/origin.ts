import type { Effect } from '../../lab/effects';
import type { PlayedLine } from '../work/replay';

/** What one of the student's lines has to do with a fact. blames.ts puts each kind into words. */
export interface Origin {
  readonly kind:
    | 'set'
    | 'omitted'
    | 'default'
    | 'temporary'
    | 'pending'
    | 'discarded'
    | 'overwritten'
    | 'leftover'
    | 'hidden'
    | 'unread'
    | 'failed'
    | 'early'
    | 'ineffective'
    | 'replaced'
    | 'unnoticed'
    | 'idle'
    | 'instead'
    | 'misplaced'
    | 'scope'
    | 'elsewhere';
  readonly played: PlayedLine;
  /** A second line that has a part in it. */
  readonly other?: PlayedLine;
  /** What the line has left that isn't wanted. */
  readonly strays?: readonly Effect[];
  /** The name of what the line has made. For `hidden`, the node that has the mount. */
  readonly thing?: string;
  /** False if the line may be right, and only something else be missing. */
  readonly isMistake: boolean;
}
