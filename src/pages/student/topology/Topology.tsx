import { type CSSProperties, lazy, Suspense, useMemo, useRef } from 'react';
import type { PublicView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSize } from '../../shared/ui/use-size';
import type { TopologyActions } from './actions';
import type { Arrangement } from './arrange';
import { CardRow } from './CardRow';
import { Clients } from './Clients';
import { Control } from './Control';
import { idleChips } from './chips';
import { Constraints } from './constraints/Constraints';
import { classes, DrawingContext, NARROW, SIDE, useDrawing } from './drawing';
import { Fencing } from './Fencing';
import { Headline } from './Headline';
import { hasDrbd, hasServers, layOut, roleRails } from './layout';
import { SmallCard } from './MachineCard';
import { Narration } from './mechanism/Narration';
import { topologyMessages } from './messages';
import { NetworkRails } from './NetworkRails';
import { ResourceChip } from './ResourceChip';
import { useScrollToSelection } from './use-scroll-to-selection';
import { useSlide } from './use-slide';
import { useTallest } from './use-tallest';
import '../../shared/styles/resources.css';
import './mechanism/mechanism.css';
import './wide.css';

const Replication = lazy(() => import('./services/Replication'));
const Roles = lazy(() => import('./services/Roles'));
const Servers = lazy(() => import('./services/Servers'));
const SideServers = lazy(() => import('./services/SideServers'));

/** From the top of a partition's outline to its cards. */
const VOTES_HEIGHT = 23;
const TITLE_HEIGHT = 24;
/** Smaller text can't be read, so the rest is scrolled. */
const ZOOM_MIN = 0.72;
const TRAY_MAX = 8;
const NO_ACTIONS: TopologyActions = {};

export interface TopologyProps {
  readonly view: PublicView;
  /** Without them the drawing is read-only. */
  readonly actions?: TopologyActions;
  /** In CSS px; by default that of the parent. What doesn't fit is scrolled. */
  readonly height?: number;
  /** Whether the network plugs are drawn. By default they are if there is room. */
  readonly networks?: boolean;
  /** Whether it begins with a sentence about the cluster's state. */
  readonly headline?: boolean;
  /** Whether it ends with a sentence about what the cluster is waiting for. */
  readonly narration?: boolean;
  /** What is said beside the drawing, so that the narration doesn't repeat it. */
  readonly said?: readonly string[];
  /** The height to lay out for, if the box is only smaller for a while. */
  readonly layoutHeight?: number;
  /** Whether the tall form shrinks to be in view whole, as the wide one always does. */
  readonly shrinksToFit?: boolean;
  readonly selectedMachine?: string | null;
  readonly selectedResource?: string | null;
}

/** Draws a cluster from a view. It needs no engine: `sceneViewOf` makes a view of any world. */
export function Topology(props: TopologyProps) {
  const { view, actions = NO_ACTIONS, headline = true, selectedMachine = null, selectedResource = null } = props;
  const { landmarks } = useMessages();
  const [box, size] = useSize<HTMLDivElement>();
  const root = useRef<HTMLDivElement>(null);
  useSlide(root);
  useScrollToSelection(box, selectedMachine ?? selectedResource, size.height);
  const fullHeight = props.layoutHeight ?? size.height;
  const layout = useMemo(
    () => layOut(view, size.width, fullHeight, props.networks),
    [view, size.width, fullHeight, props.networks],
  );
  const { rows, column, servers, unused, scale, isWide, isRoomy, hasTitles, plugs, room } = layout;
  // In narrow columns a wire would run through the votes, so it ends at their outline.
  const votes = column >= 2 * NARROW ? VOTES_HEIGHT : 4;
  const cardTop = SIDE.top + (hasTitles ? TITLE_HEIGHT : 0) + (rows[0]?.sites[0]?.site ? votes : 2);
  const drawing = useMemo(
    () => ({
      view,
      actions,
      column,
      isWide,
      isRoomy,
      hasCardPlugs: plugs === 'cards',
      cardTop,
      selectedMachine,
      selectedResource,
    }),
    [view, actions, column, isWide, isRoomy, plugs, cardTop, selectedMachine, selectedResource],
  );
  const drawn = [...rows.flatMap(({ columns }) => columns.map(({ machine }) => machine)), ...servers];
  const columns = Math.max(1, ...rows.map((row) => row.columns.length));
  const tallest = useTallest(root, size);
  // The layout only estimates its height, and leaves out the side columns, where the failed resources are.
  const zoom = isWide || props.shrinksToFit ? Math.min(scale, Math.max(ZOOM_MIN, size.height / (tallest + 1))) : scale;
  const style = { zoom, '--column': `${column}px`, '--columns': columns };
  const [first] = rows;
  const clients = first && <Clients row={first} />;
  const footer = <Footer unused={first ? unused : [...servers, ...unused]} hasCluster={first !== undefined} />;
  return (
    <div className="topology" style={{ height: props.height }}>
      {headline && <Headline view={view} />}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      {/* biome-ignore lint/a11y/useSemanticElements: a drawing, not a form */}
      <div className="topology-box" ref={box} role="group" tabIndex={0} aria-label={landmarks.topology}>
        {size.width > 0 && (
          <div
            className={classes('drawing', isWide && 'is-wide', isRoomy && 'is-roomy')}
            ref={root}
            style={style as CSSProperties}
          >
            <DrawingContext value={drawing}>
              {isWide ? (
                <div className="drawing-side">
                  {clients}
                  {footer}
                </div>
              ) : (
                clients
              )}
              {rows.map((row) => (
                <div className="drawing-row" key={row.columns[0]?.machine.name}>
                  <CardRow row={row} room={room} hasTitles={hasTitles} drawn={drawn} />
                  <Fencing row={row} />
                  <Suspense>{hasDrbd(view) && <Replication row={row} />}</Suspense>
                  <Suspense>{roleRails(view) > 0 && <Roles row={row} />}</Suspense>
                  {plugs === 'rails' && <NetworkRails row={row} />}
                  <Suspense>
                    {!isWide && hasServers(view, layout) && (
                      <Servers row={row} servers={servers} isLast={row === rows.at(-1)} />
                    )}
                  </Suspense>
                </div>
              ))}
              {!isWide && footer}
              {isWide && first && hasServers(view, layout) && (
                <div className="drawing-side">
                  <Suspense>
                    <SideServers row={first} servers={servers} />
                  </Suspense>
                </div>
              )}
            </DrawingContext>
          </div>
        )}
      </div>
      {props.narration && <Narration view={view} said={props.said} />}
    </div>
  );
}

/** The resources that run nowhere and the machines that have no part in anything. */
function Footer({ unused, hasCluster }: Pick<Arrangement, 'unused'> & { hasCluster: boolean }) {
  const t = useMessages(topologyMessages);
  // A drill has one machine besides its cluster and storage, from which its ticket tests the service.
  const isClient = useSession(({ view }) => view.lab?.isDrill) && hasCluster && unused.length === 1;
  const { view, actions } = useDrawing();
  const idle = idleChips(view);
  return (
    <>
      {idle.length > 0 && (
        <div className="tray">
          <span className="tray-name">{t.resource.tray}</span>
          {idle.slice(0, TRAY_MAX).map((chip) => (
            <ResourceChip key={chip.key} chip={chip} />
          ))}
          <Constraints machine={null} />
          {idle.length > TRAY_MAX && (
            <Control className="chip-more" onClick={actions.showList}>
              {t.resource.more(idle.length - TRAY_MAX)}
            </Control>
          )}
        </div>
      )}
      {unused.length > 0 && (
        <div className="unused">
          <span className="tray-name">{isClient ? t.topology.clientMachine : t.topology.unused}</span>
          {unused.map((machine) => (
            <SmallCard key={machine.name} machine={machine} />
          ))}
        </div>
      )}
    </>
  );
}
