/** The parts of the picture of storage, each in its place. All lengths are in CSS px. */
import type { NicView } from '../../../../../views/cluster-view';
import type { Area, LockView, StackLayer, TargetView, VolumeView } from '../../../../../views/storage/storage-view';
import type { Arrangement } from '../../layout/arrangement';
import type { Box, Point } from '../../layout/geometry';

/** Something that can be selected. Its id is that of its facts. */
export type Part = {
  readonly id: string;
  readonly box: Box;
} /** `isStub`: the device of a folded disk, which has no name. */ & (
  | { readonly kind: 'layer'; readonly layer: StackLayer; readonly isStub: boolean }
  | { readonly kind: 'session'; readonly route: readonly Point[] }
  | { readonly kind: 'target'; readonly target: TargetView }
  /** `isSpare`: no machine has its initiator name. */
  | { readonly kind: 'door'; readonly label: string; readonly isSpare: boolean }
  | { readonly kind: 'lun'; readonly lun: number }
  | { readonly kind: 'area'; readonly area: Area }
  | { readonly kind: 'volume'; readonly volume: VolumeView; readonly disk: string }
  | { readonly kind: 'file'; readonly name: string; readonly isLocked: boolean }
  | { readonly kind: 'owner'; readonly name: string }
  | { readonly kind: 'key'; readonly isRegistered: boolean }
  | { readonly kind: 'lock'; readonly lock: LockView }
);

/** `known` lines are dotted. A `plain` one is the subject without carrying writes, and `held` leads from a lock. */
export type Tone = 'known' | 'idle' | 'held' | 'plain' | 'waits' | 'writes';

export interface Line {
  readonly points: readonly Point[];
  readonly tone: Tone;
  /** How far from its start it is cut. */
  readonly cutAt?: number;
}

/** A write, the cross at which it is refused, or the bar at which it waits for a lock. A drill's wires have a question mark. */
export interface Mark {
  readonly kind: 'write' | 'queued' | 'refused' | 'cross' | 'bar' | 'unknown';
  readonly at: Point;
}

export interface Plug {
  readonly machine: string;
  readonly nic: NicView;
  readonly network: string;
  readonly at: Point;
  /** It is on an array's upper edge, and has its name beside it. */
  readonly isUpward: boolean;
  /** It is on a row's right edge, of which it has this much. */
  readonly sideHeight?: number;
}

/** A box that only holds or names other parts. */
export interface Frame {
  readonly kind: 'switch' | 'enclosure' | 'client' | 'more' | 'closed';
  readonly name: string;
  readonly box: Box;
  readonly tone?: Tone;
}

export interface Pieces {
  readonly parts: Part[];
  readonly lines: Line[];
  readonly marks: Mark[];
  readonly plugs: Plug[];
  readonly frames: Frame[];
}

export type StorageArrangement = Arrangement & { readonly storage: Pieces };

export const joined = (...all: readonly Partial<Pieces>[]): Pieces => ({
  parts: all.flatMap(({ parts = [] }) => parts),
  lines: all.flatMap(({ lines = [] }) => lines),
  marks: all.flatMap(({ marks = [] }) => marks),
  plugs: all.flatMap(({ plugs = [] }) => plugs),
  frames: all.flatMap(({ frames = [] }) => frames),
});

export const boxAround = ([x, y]: Point, width: number, height = width): Box => ({
  left: x - width / 2,
  top: y - height / 2,
  width,
  height,
});

/** The middle of one of `count` equal shares of a box's width. */
export const slotIn = ({ left, width }: Pick<Box, 'left' | 'width'>, at: number, count: number): number =>
  Math.round(left + ((at + 0.5) * width) / count);
