import { type ReactNode, useMemo, useRef, useState } from 'react';
import type { PublicView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { useSize } from '../../shared/ui/use-size';
import { NOTHING_PLANNED } from '../outline/tally';
import type { TopologyActions } from './actions';
import { type Drawing, DrawingContext } from './drawing';
import { Headline } from './Headline';
import { layOut } from './layout/layout';
import { Narration } from './mechanism/Narration';
import { LazyOrders } from './orders/LazyOrders';
import { Room } from './room/Room';
import { type SceneOptions, sceneOf } from './scene/scene';
import { useScrollToSelection } from './use-scroll-to-selection';
import { useSlide } from './use-slide';
import { useSteadyHeight } from './use-steady-height';
import '../../shared/styles/resources.css';
import './mechanism/mechanism.css';
import './wide.css';

const NO_ACTIONS: TopologyActions = {};

/** Without `actions` the drawing is read-only. */
export interface TopologyProps
  extends Omit<SceneOptions, 'isFigure' | 'keepsStores'>,
    Partial<Pick<Drawing, 'actions' | 'fencePaths' | 'selectedMachine' | 'selectedResource'>> {
  readonly view: PublicView;
  /** In CSS px; by default that of the parent. What doesn't fit is scrolled. */
  readonly height?: number;
  /** Whether it begins with a sentence about the cluster's state. */
  readonly headline?: boolean;
  /** Whether it ends with a sentence about what the cluster is waiting for. */
  readonly narration?: boolean;
  /** Set by a panel with a headline of its own: whether it also shows why something has failed. */
  readonly hasCause?: boolean;
  /** Draws nothing where it would have to be scrolled. */
  readonly isOptional?: boolean;
  /** Drawn over the room. */
  readonly children?: ReactNode;
}

/** Draws the scene of a view. It needs no engine: `sceneViewOf` makes a view of any world. */
export function Topology(props: TopologyProps) {
  const { view, actions = NO_ACTIONS, subject = 'cluster', plan = NOTHING_PLANNED, fencePaths } = props;
  const { headline = true, level = 'overview', selectedMachine = null, selectedResource = null, isTrimmed } = props;
  const { aspects } = props;
  const { landmarks } = useMessages();
  const [box, size] = useSize<HTMLDivElement>();
  const root = useRef<HTMLDivElement>(null);
  useSlide(root);
  useScrollToSelection(box, selectedMachine ?? selectedResource, size.height);

  const [selectedOrder, selectOrder] = useState<string>();
  // An order that an undo has taken back must not open its card again when its id is reused.
  if (selectedOrder !== undefined && !view.orders?.orders.some(({ id }) => id === selectedOrder))
    selectOrder(undefined);

  const { width } = size;
  const height = useSteadyHeight(size.height);
  const drawing = useMemo((): Drawing => {
    const keepsStores = selectedMachine === null && selectedResource === null;
    const isFigure = !actions.selectResource;
    const scene = sceneOf(view, { level, subject, plan, isTrimmed, keepsStores, isFigure, aspects });
    const layout = layOut(view, scene, { width, height });
    const selection = { selectedMachine, selectedResource, selectedOrder, selectOrder };
    return { view, actions, scene, layout, subject, plan, fencePaths, ...selection };
  }, [
    view,
    actions,
    width,
    height,
    level,
    isTrimmed,
    aspects,
    subject,
    plan,
    fencePaths,
    selectedMachine,
    selectedResource,
    selectedOrder,
  ]);

  const { layout } = drawing;
  const spare = Math.floor(size.height / layout.scale) - layout.margin - layout.height;
  // A lab can open on Storage, and its student may never leave it.
  const hasOrders = subject === 'cluster' || (subject === 'storage' && view.orders?.customers === 'lab');
  // Above a table, the tally would push the disk and its orders out of sight.
  const ordersLevel = subject === 'cluster' ? level : 'overview';
  const isDrawn = width > 0 && (layout.fits || !props.isOptional || hasOrders);
  return (
    <div className="topology" data-orders={hasOrders || undefined} style={{ height: props.height }}>
      {headline && <Headline view={view} level={level} />}
      {/* biome-ignore lint/a11y/useSemanticElements: a drawing, not a form */}
      <div
        className="topology-box"
        ref={box}
        role="group"
        tabIndex={isDrawn && spare < 0 ? 0 : undefined}
        aria-label={landmarks.topology}
      >
        {isDrawn && (
          <div
            className={layout.isRow ? 'drawing is-row' : 'drawing'}
            data-level={level}
            data-focus={drawing.scene.focus}
            ref={root}
            style={{ marginTop: layout.margin, zoom: layout.scale, width: layout.width, height: layout.height }}
          >
            <DrawingContext value={drawing}>
              <Room />
              {props.children}
            </DrawingContext>
          </div>
        )}
      </div>
      {hasOrders && (!isTrimmed || selectedOrder) && (
        <LazyOrders view={view} actions={actions} level={ordersLevel} selected={selectedOrder} select={selectOrder} />
      )}
      {props.narration && (level === 'details' || !headline) && (
        <Narration view={view} hasCause={props.hasCause} isUnderHeadline={headline || props.hasCause !== undefined} />
      )}
    </div>
  );
}
