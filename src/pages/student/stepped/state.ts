import { create } from 'zustand';
import type { PendingWork } from '../../../engine/exam/pending-work';
import type { Obstacle } from '../../../lab/steps/enter';
import type { Part } from '../../../lab/steps/outline';
import { activityStore } from '../../shared/state/activity';

export type Question =
  | { readonly kind: 'catchUp'; readonly to: Part; readonly offersStep?: boolean }
  | { readonly kind: 'goOn'; readonly to: Part; readonly running: readonly PendingWork[] };

/** The open dialog. A link asks before its activity is shown, so this can't be an `activityStore`. */
export const useQuestion = create<{ question?: Question }>()(() => ({}));

export const ask = (question: Question): void => useQuestion.setState({ question });

export const closeQuestion = (): void => useQuestion.setState({ question: undefined });

/** Why the latest attempt to go on was refused. */
export const useRefusal = activityStore<{ refusal?: { to: Part; obstacles: readonly Obstacle[] } }>(() => ({}));

export const closeRefusal = (): void => useRefusal.setState({ refusal: undefined });
