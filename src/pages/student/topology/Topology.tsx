import { type ReactNode, useMemo, useRef } from 'react';
import type { PublicView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { useSize } from '../../shared/ui/use-size';
import { NOTHING_PLANNED } from '../outline/tally';
import type { TopologyActions } from './actions';
import { type Drawing, DrawingContext } from './drawing';
import { Headline } from './Headline';
import { type Contents, layOut } from './layout/layout';
import { Narration } from './mechanism/Narration';
import { LazyOrders } from './orders/LazyOrders';
import { shownClients } from './room/Clients';
import { floorLines } from './room/Floor';
import { Room } from './room/Room';
import { useScrollToSelection } from './use-scroll-to-selection';
import { useSlide } from './use-slide';
import { useSteadyHeight } from './use-steady-height';
import '../../shared/styles/resources.css';
import './mechanism/mechanism.css';
import './wide.css';

const NO_ACTIONS: TopologyActions = {};

/** Without `actions` the drawing is read-only. */
export interface TopologyProps extends Partial<Omit<Drawing, 'layout'>> {
  readonly view: PublicView;
  /** The overview draws what the lesson is about, and is the default. */
  readonly level?: 'overview' | 'details';
  /** In CSS px; by default that of the parent. What doesn't fit is scrolled. */
  readonly height?: number;
  /** Whether networks that nothing depends on are drawn, if there is room. */
  readonly networks?: boolean;
  /** Whether it begins with a sentence about the cluster's state. */
  readonly headline?: boolean;
  /** Whether it ends with a sentence about what the cluster is waiting for. */
  readonly narration?: boolean;
  /** What a panel says besides its own headline. The narration repeats neither. */
  readonly said?: readonly string[];
  /** Leaves out the clients and the networks, so that the machines stay in sight above a panel of details. */
  readonly isTrimmed?: boolean;
  /** Draws nothing where it would have to be scrolled. */
  readonly isOptional?: boolean;
  /** Drawn over the room. */
  readonly children?: ReactNode;
}

/** Draws the machine room from a view. It needs no engine: `sceneViewOf` makes a view of any world. */
export function Topology(props: TopologyProps) {
  const { view, actions = NO_ACTIONS, subject = 'cluster', plan = NOTHING_PLANNED, fencePaths } = props;
  const { headline = true, networks = true, selectedMachine = null, selectedResource = null, isTrimmed } = props;
  const { landmarks } = useMessages();
  const [frame, room] = useSize<HTMLDivElement>();
  const [box, size] = useSize<HTMLDivElement>();
  const root = useRef<HTMLDivElement>(null);
  useSlide(root);
  useScrollToSelection(box, selectedMachine ?? selectedResource, size.height);

  const { width } = size;
  const height = useSteadyHeight(size.height);
  const drawing = useMemo((): Drawing => {
    const contents: Contents = {
      clients: subject === 'cluster' && !isTrimmed ? shownClients(view.clients).length : 0,
      floorLines: subject === 'cluster' ? floorLines(view) : 0,
      networks: isTrimmed ? 'none' : networks ? 'all' : 'needed',
      plan,
    };
    const layout = layOut(view, { width, height }, contents);
    return { view, actions, layout, subject, plan, fencePaths, selectedMachine, selectedResource };
  }, [view, actions, width, height, networks, isTrimmed, subject, plan, fencePaths, selectedMachine, selectedResource]);

  const { layout } = drawing;
  const isDrawn = width > 0 && (layout.fits || !props.isOptional);
  const spare = Math.floor(size.height / layout.scale) - layout.height;
  // A lab can open on Storage, and its student may never leave it.
  const hasOrders = subject === 'cluster' || (subject === 'storage' && view.orders?.customers === 'lab');
  return (
    <div className="topology" ref={frame} style={{ height: props.height }}>
      {headline && <Headline view={view} />}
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
            className="drawing"
            ref={root}
            data-lit={subject}
            style={{ zoom: layout.scale, width: layout.width, height: layout.height }}
          >
            <DrawingContext value={drawing}>
              <Room />
              {props.children}
            </DrawingContext>
          </div>
        )}
      </div>
      {hasOrders && !isTrimmed && <LazyOrders view={view} actions={actions} room={room} />}
      {props.narration && (
        <Narration view={view} said={props.said} isUnderHeadline={headline || props.said !== undefined} />
      )}
    </div>
  );
}
