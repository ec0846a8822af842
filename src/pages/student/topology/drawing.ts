import { createContext, use } from 'react';
import { EMPTY_VIEW, type PublicView } from '../../../engine/views/view';
import type { TopologyActions } from './actions';

/** What all parts of one drawing share. */
export interface Drawing {
  readonly view: PublicView;
  readonly actions: TopologyActions;
  /** The width of one machine's column, in CSS px before scaling. */
  readonly column: number;
  readonly selectedMachine: string | null;
  readonly selectedResource: string | null;
}

export const DrawingContext = createContext<Drawing>({
  view: EMPTY_VIEW,
  actions: {},
  column: 0,
  selectedMachine: null,
  selectedResource: null,
});

export const useDrawing = (): Drawing => use(DrawingContext);

/** Columns narrower than this get shorter labels. */
export const NARROW = 124;

/** Joins the class names that apply. */
export const classes = (...names: readonly (string | false | null | undefined)[]): string =>
  names.filter(Boolean).join(' ');
