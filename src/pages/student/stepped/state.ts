import { create } from 'zustand';
import type { PendingWork } from '../../../engine/exam/pending-work';
import type { Part } from '../../../lab/steps/outline';

export type Question =
  | { readonly kind: 'catchUp'; readonly to: Part; readonly offersStep?: boolean }
  | { readonly kind: 'goOn'; readonly to: Part; readonly running: readonly PendingWork[] };

/** The open dialog. A link asks before its activity is shown, so this can't be an `activityStore`. */
export const useQuestion = create<{ question?: Question }>()(() => ({}));

export const ask = (question: Question): void => useQuestion.setState({ question });

export const closeQuestion = (): void => useQuestion.setState({ question: undefined });
