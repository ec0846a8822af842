import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { FaultRequest } from '../../../engine/protocol';
import type { PublicView } from '../../../engine/view';
import { isRepair } from '../../../faults/repair';
import { onActivityEnd } from './activity';
import { persistStorage } from './browser-storage';

/** Which nodes keep quorum, which are fenced, and where the service runs. */
export type Question = 'quorate' | 'fenced' | 'place';

interface Predictions {
  /** Whether the student wants to predict the outcome of each fault. */
  readonly asking: boolean;
  /** The fault awaiting a prediction. `number` distinguishes repeats of the same fault. */
  readonly open: { readonly fault: FaultRequest; readonly number: number } | null;
  /** Which answers were correct, oldest prediction first. */
  readonly marks: readonly Partial<Record<Question, boolean>>[];
}

export const usePredictions = create<Predictions>()(
  persist((): Predictions => ({ asking: false, open: null, marks: [] }), {
    name: 'quorate.predictions',
    storage: persistStorage(),
    partialize: ({ asking, marks }) => ({ asking, marks }),
  }),
);

onActivityEnd(() => usePredictions.getState().open && usePredictions.setState({ open: null }));

/**
 * Opens the prediction form if one is due, and returns whether it did. Any open prediction is cancelled, because it did
 * not account for this fault.
 */
export function requestPrediction(fault: FaultRequest, { past, machines }: PublicView): boolean {
  const { asking, open } = usePredictions.getState();
  // A seeded random fault is meant to be diagnosed, so the form must not reveal it.
  const asks =
    asking && !('seed' in fault) && !past && !isRepair(fault) && Object.values(machines).some(({ cluster }) => cluster);
  if (asks || open) usePredictions.setState({ open: asks ? { fault, number: (open?.number ?? 0) + 1 } : null });
  return asks;
}
