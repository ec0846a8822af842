import type { KeyboardEvent } from 'react';
import type { BranchName, PastView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import type { Range } from './axis';
import { pendingSeek, seekTo } from './seek';
import type { BranchLanes } from './use-lanes';

const MINUTE = 60_000;

interface KeyContext {
  readonly lanes: BranchLanes;
  readonly whole: Range;
  readonly now: Millis;
  readonly past: PastView | null;
  readonly selected: HistoryEntry | null;
  readonly selection: Range | null;
  select(entry: HistoryEntry, branch: BranchName): void;
  setSelection(range: Range | null): void;
  seek(branch: BranchName, time: Millis): void;
  zoomBy(factor: number): void;
  showAll(): void;
}

/** Everything that the pointer can do in the lanes, by keyboard. */
export function handleLaneKey(event: KeyboardEvent, context: KeyContext): void {
  const { lanes, whole, now, past, selected, selection, seek, setSelection } = context;
  // Continue from the last requested time, even if it isn't displayed yet.
  const pending = pendingSeek();
  const playhead = pending ? (pending.time ?? now) : (past?.time ?? now);
  const branch = (pending ?? past)?.branch ?? 'present';
  const step = (direction: 1 | -1) => {
    const at = selected && Math.abs(selected.time - playhead) < 1 ? selected : null;
    const [next] = (lanes[branch]?.machines ?? [])
      .flatMap(({ marks }) => marks.map(({ entry }) => entry))
      .filter(({ id, time }) => direction * (at ? id - at.id : time - playhead) > 0)
      .sort((a, b) => direction * (a.id - b.id));
    if (!next) return;
    context.select(next, branch);
    seek(branch, next.time);
  };
  const { from, to } = selection ?? whole;
  const keys: Record<string, () => void> = {
    ArrowRight: () => step(1),
    ArrowLeft: () => step(-1),
    PageDown: () => seek(branch, playhead + MINUTE),
    PageUp: () => seek(branch, playhead - MINUTE),
    Home: () => seek(branch, whole.from),
    End: () => void seekTo('present', null),
    '+': () => context.zoomBy(2),
    '-': () => context.zoomBy(0.5),
    '0': context.showAll,
    '[': () => setSelection({ from: playhead, to: to >= playhead ? to : whole.to }),
    ']': () => setSelection({ from: from <= playhead ? from : whole.from, to: playhead }),
    ...(selection && { Escape: () => setSelection(null) }),
  };
  const key = entryOf(keys, event.key);
  // Some layouts type brackets with AltGr, which sets both modifiers.
  if (!key || event.ctrlKey !== event.altKey) return;
  event.preventDefault();
  key();
}
