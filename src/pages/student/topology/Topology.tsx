import { type ReactNode, Suspense, use, useMemo, useRef, useState } from 'react';
import type { PublicView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { useSize } from '../../shared/ui/use-size';
import { NOTHING_PLANNED } from '../outline/tally';
import type { TopologyActions } from './actions';
import { choosePicture, isInSight } from './choose-picture';
import { classes, type Drawing, DrawingContext } from './drawing';
import { Headline } from './Headline';
import { Narration } from './mechanism/Narration';
import { LazyOrders } from './orders/LazyOrders';
import { Room } from './room/Room';
import type { SceneOptions } from './scene/scene';
import { isAboutStorage, loadStoragePicture } from './storage/load';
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
    Partial<Pick<Drawing, 'actions' | 'fencePaths' | 'selectedMachine' | 'selectedResource' | 'selectedPart'>> {
  readonly view: PublicView;
  /** It is drawn open, whichever disk is being worked on. */
  readonly selectedDisk?: string;
  /** In CSS px; by default that of the parent. What doesn't fit is scrolled. */
  readonly height?: number;
  /** Whether it begins with a sentence about the cluster's state. */
  readonly headline?: boolean;
  /** Whether it ends with a sentence about what the cluster is waiting for. */
  readonly narration?: boolean;
  /** Set by a panel with a headline of its own: whether it also shows why something has failed. */
  readonly hasCause?: boolean;
  /** A table beside it tells the same, so it draws less, or nothing, where it would have to be scrolled. */
  readonly isOptional?: boolean;
  /** Drawn over the room. */
  readonly children?: ReactNode;
}

/** Draws the scene of a view. It needs no engine: `sceneViewOf` makes a view of any world. */
export function Topology(props: TopologyProps) {
  return (
    <Suspense fallback={<div className="topology" style={{ height: props.height }} />}>
      <Picture {...props} />
    </Suspense>
  );
}

function Picture(props: TopologyProps) {
  const { view, actions = NO_ACTIONS, subject = 'cluster', plan = NOTHING_PLANNED, fencePaths } = props;
  const { headline = true, level = 'overview', selectedMachine = null, selectedResource = null, isTrimmed } = props;
  const { aspects, selectedPart, selectedDisk } = props;
  const keepsStores = selectedMachine === null && selectedResource === null;
  const storage = isAboutStorage(view, { ...props, keepsStores }) ? use(loadStoragePicture()) : undefined;

  // A lab's own orders are worth their room, and so is a selected part.
  const isOptional = props.isOptional && !(subject === 'cluster' && (view.orders?.customers === 'lab' || selectedPart));

  const { landmarks } = useMessages();
  const [box, size] = useSize<HTMLDivElement>();
  const root = useRef<HTMLDivElement>(null);
  useSlide(root);
  useScrollToSelection(box, selectedMachine ?? selectedResource ?? selectedPart ?? null, size.height);

  const [selectedOrder, selectOrder] = useState<string>();
  // An order that an undo has taken back must not open its card again when its id is reused.
  if (selectedOrder !== undefined && !view.orders?.orders.some(({ id }) => id === selectedOrder))
    selectOrder(undefined);

  const { width } = size;
  const height = useSteadyHeight(size.height);
  const { drawing, pieces } = useMemo(() => {
    const isFigure = !actions.selectResource;
    const { scene, layout, pieces } = choosePicture(
      view,
      { width, height, boxHeight: size.height },
      { level, subject, plan, isTrimmed, keepsStores, isFigure, aspects },
      storage && {
        layOut: storage.layOutStorage,
        plan,
        selectedDisk,
        selectedResource,
        keepsAll: selectedPart !== undefined,
        mayScroll: actions.selectPart !== undefined && !isTrimmed,
        hasTable: isOptional,
        isFigure: aspects !== undefined,
      },
    );

    const selection = { selectedMachine, selectedResource, selectedPart, selectedOrder, selectOrder };
    const drawing: Drawing = { view, actions, scene, layout, subject, plan, fencePaths, ...selection };
    return { drawing, pieces };
  }, [
    storage,
    keepsStores,
    selectedPart,
    selectedDisk,
    view,
    actions,
    width,
    height,
    size.height,
    isOptional,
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
  const isDrawn = width > 0 && (!isOptional || isInSight(layout, size.height));
  return (
    <div className="topology" style={{ height: props.height }}>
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
            className={classes(
              'drawing',
              layout.isRow && 'is-row',
              layout.grounds && drawing.scene.hasWholeNames && 'is-site-map',
              pieces && 'has-stacks',
            )}
            data-level={level}
            data-focus={drawing.scene.focus}
            ref={root}
            style={{ marginTop: layout.margin, zoom: layout.scale, width: layout.width, height: layout.height }}
          >
            <DrawingContext value={drawing}>
              {storage && pieces ? <storage.StorageRoom pieces={pieces} /> : <Room />}
              {props.children}
            </DrawingContext>
          </div>
        )}
      </div>
      {subject === 'cluster' && (!isTrimmed || selectedOrder) && (
        <LazyOrders view={view} actions={actions} level={level} selected={selectedOrder} select={selectOrder} />
      )}
      {props.narration && (level === 'details' || !headline) && (
        <Narration view={view} hasCause={props.hasCause} isUnderHeadline={headline || props.hasCause !== undefined} />
      )}
    </div>
  );
}
