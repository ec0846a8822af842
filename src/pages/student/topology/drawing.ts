import { createContext, use } from 'react';
import type { PublicView } from '../../../engine/view';
import type { StageSubject } from '../../../lab/format/schema';
import type { FencedNode } from '../../../views/stage/fencing/path-view';
import type { Plan } from '../outline/tally';
import type { TopologyActions } from './actions';
import type { Layout } from './layout/layout';
import type { Scene } from './scene/scene';

/** What all parts of one drawing share. */
export interface Drawing {
  readonly view: PublicView;
  readonly actions: TopologyActions;
  readonly scene: Scene;
  readonly layout: Layout;
  /** The part of the room that is lit. */
  readonly subject: StageSubject;
  readonly plan: Plan;
  readonly fencePaths: readonly FencedNode[] | undefined;
  readonly selectedMachine: string | null;
  readonly selectedResource: string | null;
  readonly selectedPart: string | undefined;
  readonly selectedOrder: string | undefined;
  selectOrder(order: string | undefined): void;
}

export const DrawingContext = createContext<Drawing | null>(null);

export function useDrawing(): Drawing {
  const drawing = use(DrawingContext);
  if (!drawing) throw new Error('a part of the topology was rendered outside <Topology>');
  return drawing;
}

/** Joins the class names that apply. */
export const classes = (...names: readonly (string | false | null | undefined)[]): string =>
  names.filter(Boolean).join(' ');
