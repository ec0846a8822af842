import { create } from 'zustand';
import type { ClassProblem } from '../../../../classroom/live/protocol';
import type { SittingState, SittingWork } from '../../../../classroom/sittings/protocol';

/** The sitting that this page has opened. */
export interface OpenSitting {
  readonly sitting: SittingState;
  /** `superseded`: it goes on at another computer. The server may not know yet that it is `finished` or `over`. */
  readonly phase: 'running' | 'superseded' | 'finished' | 'over';
  readonly secondsLeft: number;
  readonly isSent: boolean;
  readonly problem?: ClassProblem;
  /** The browser has refused to store some input. */
  readonly isStorageFailing: boolean;
}

interface State {
  readonly open?: OpenSitting;
  /** The key of the review that this page has opened. */
  readonly review?: string;
  readonly isOpening: boolean;
  /** Opening the sitting has replaced different work in this browser, and the student has yet to dismiss the notice. */
  readonly isWorkReplaced?: boolean;
  /** Why an exam or its review couldn't be opened. */
  readonly refusal?: { readonly lab: string; readonly problem: ClassProblem };
  /** Input that an earlier page left in this browser may not have reached the server. */
  readonly hasBacklog: boolean;
  /** What earlier pages left here for that student, and the server doesn't take. */
  readonly missing?: { readonly student: string; readonly works: readonly SittingWork[] };
}

export const useSitting = create<State>()(() => ({ isOpening: false, hasBacklog: false }));

export const isSittingSent = ({ open, hasBacklog }: State): boolean => !hasBacklog && open?.isSent !== false;
