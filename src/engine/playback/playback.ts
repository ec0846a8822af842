import type { Outcome, Visit } from '../../programs/network/browser/page';
import type { World } from '../../world/world';
import type { FaultRequest } from '../protocol';
import type { Transfer, Upload } from '../terminals/transfer-types';
import type { PlaybackView, Speed } from '../view';

export type Moments = readonly [World, ...World[]];

export type PlaybackName = Pick<PlaybackView, 'trial' | 'title' | 'result'>;

/** A world that the stage shows in place of the user's own, which keeps running. */
export interface Playback {
  readonly world: World;
  readonly view: PlaybackView;
  /** The worlds before `shown`, newest first. */
  leadingTo(shown: World): Iterable<World>;
  /** If it has a clock, the page's time controls act on that. */
  readonly clock?: { readonly speed: Speed; setSpeed(speed: Speed): void; step(): void | Promise<void> };
  /** Only in a copy that runs. Answers as the request `fault` does. */
  inject?(request: FaultRequest): Promise<string | null>;
  undo?(): Promise<string | null>;
  redo?(): Promise<string | null>;
  visit?(visit: Visit | null): Promise<Outcome | null>;
  upload?(terminal: number, file: Upload): Promise<Transfer>;
  close?(): void;
}
