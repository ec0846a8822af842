import { createContext, use } from 'react';
import { EMPTY_VIEW, type PublicView } from '../../../engine/view';
import type { TopologyActions } from './actions';

/** What all parts of one drawing share. */
export interface Drawing {
  readonly view: PublicView;
  readonly actions: TopologyActions;
  /** The width of one machine's column, in CSS px before scaling. */
  readonly column: number;
  /** See `Layout`. */
  readonly isWide: boolean;
  readonly isRoomy: boolean;
  readonly hasCardPlugs: boolean;
  /** In the wide form, how far below the top of the drawing a wire meets a node. */
  readonly cardTop: number;
  readonly selectedMachine: string | null;
  readonly selectedResource: string | null;
}

export const DrawingContext = createContext<Drawing>({
  view: EMPTY_VIEW,
  actions: {},
  column: 0,
  isWide: false,
  isRoomy: false,
  hasCardPlugs: false,
  cardTop: 0,
  selectedMachine: null,
  selectedResource: null,
});

export const useDrawing = (): Drawing => use(DrawingContext);

/** Columns narrower than this get shorter labels. */
export const NARROW = 124;

/** The wide form's side columns. Their wires run in the `top` margin, and meet a card `inset` from its column's edge. */
export const SIDE = { width: 148, gap: 16, top: 18, inset: 20 } as const;

/** Joins the class names that apply. */
export const classes = (...names: readonly (string | false | null | undefined)[]): string =>
  names.filter(Boolean).join(' ');

/** The height that each fencing takes below the cards. */
export const LANE_HEIGHT = 25;
