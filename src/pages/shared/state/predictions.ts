import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { FaultRequest } from '../../../engine/protocol';
import type { PublicView } from '../../../engine/views/view';

/** Who keeps quorum, who is fenced, where the service goes. */
export type Question = 'quorate' | 'fenced' | 'place';

interface Predictions {
  /** Whether the learner wants to be asked before each fault. */
  readonly asking: boolean;
  /** The fault that is asked about; `number` tells it from the same one before. */
  readonly open: { readonly fault: FaultRequest; readonly number: number } | null;
  /** Which answers were right, the oldest prediction first. */
  readonly marks: readonly Partial<Record<Question, boolean>>[];
}

export const usePredictions = create<Predictions>()(
  persist((): Predictions => ({ asking: false, open: null, marks: [] }), {
    name: 'quorate.predictions',
    partialize: ({ asking, marks }) => ({ asking, marks }),
  }),
);

/** Gives whether a fault has to wait for the learner's prediction. An earlier prediction ends: it was made without this one. */
export function askFirst(fault: FaultRequest, { past, machines }: PublicView): boolean {
  const { asking, open } = usePredictions.getState();
  // The fault of the day is a secret.
  const asks =
    asking && !('seed' in fault) && !past && !mends(fault) && Object.values(machines).some(({ cluster }) => cluster);
  if (asks || open) usePredictions.setState({ open: asks ? { fault, number: (open?.number ?? 0) + 1 } : null });
  return asks;
}

function mends(fault: FaultRequest): boolean {
  if ('action' in fault) return ['on', 'thaw', 'continue', 'free', 'fast'].includes(fault.action);
  if (fault.kind === 'link') return fault.cut === false;
  if (fault.kind === 'cable') return fault.plugged;
  if (fault.kind === 'load') return fault.average === 0;
  return fault.kind === 'heal' || (fault.kind === 'fence' && fault.state === 'works');
}
