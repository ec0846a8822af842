import { type CSSProperties, lazy, Suspense, useMemo, useRef } from 'react';
import type { PublicView } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSize } from '../../shared/ui/use-size';
import type { TopologyActions } from './actions';
import { type Arrangement, arrange } from './arrange';
import { CardRow } from './CardRow';
import { Clients, shownClients } from './Clients';
import { Control } from './Control';
import { heightForAll, idleChips } from './chips';
import { DrawingContext, useDrawing } from './drawing';
import { FenceRail, fencingOf } from './FenceRail';
import { Headline } from './Headline';
import { SmallCard } from './MachineCard';
import { topologyMessages } from './messages';
import { NetworkRails, networksOf } from './NetworkRails';
import { ResourceChip } from './ResourceChip';
import { useScrollToSelection } from './use-scroll-to-selection';
import { useSlide } from './use-slide';
import '../../shared/styles/resources.css';

const Replication = lazy(() => import('./services/Replication'));
const Servers = lazy(() => import('./services/Servers'));

/** A box larger than this (CSS px) usually means a projector, so the drawing grows with it, at most by SCALE_MAX. */
const SCALE_FROM = { width: 420, height: 440 } as const;
const SCALE_MAX = 1.6;
const PADDING = 4;
/** The least height for a card's resources: enough for a fence notice and one chip. */
const ROOM_MIN = 74;
const TRAY_MAX = 8;
const NO_ACTIONS: TopologyActions = {};

export interface TopologyProps {
  readonly view: PublicView;
  /** Without them the drawing is read-only. */
  readonly actions?: TopologyActions;
  /** In CSS px; by default that of the parent. What doesn't fit is scrolled. */
  readonly height?: number;
  /** Whether the network rails are drawn. By default they are if there is room. */
  readonly networks?: boolean;
  /** Whether it begins with a sentence about the cluster's state. */
  readonly headline?: boolean;
  /** The height to lay out for, if the box is only smaller for a while. */
  readonly layoutHeight?: number;
  readonly selectedMachine?: string | null;
  readonly selectedResource?: string | null;
}

const hasDrbd = (view: PublicView) => Object.values(view.machines).some(({ roles }) => roles?.includes('drbd'));

/** Estimates the height of everything but the resources on the cards and the network rails. */
function fixedHeight(view: PublicView, { rows, servers, unused }: Arrangement, hasTitles: boolean): number {
  const perRow = rows.map(({ columns, sites }) => {
    const links = 12 * Math.min(3, Math.max(...sites.map(({ from, to }) => to - from))) + 11;
    const fencing = sites.some(({ site }) => fencingOf(view, site) !== null) ? 38 : 0;
    const shared =
      (hasDrbd(view) ? 52 : 0) +
      Math.min(4, view.disks.length) * 22 +
      servers.filter(({ roles }) => !roles?.includes('target')).length * 22;
    return 72 + (hasTitles ? 24 : 0) + (columns.length > 1 ? links : 0) + fencing + shared;
  });
  const clients = shownClients(view.clients).length;
  const footer = servers.length * 30 + (unused.length > 0 ? 28 : 0) + (hasTitles ? 30 : 0);
  return perRow.reduce((sum, each) => sum + each, clients * 39 + (clients > 0 ? 12 : 0) + footer);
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
  const scale = Math.max(1, Math.min(SCALE_MAX, size.width / SCALE_FROM.width, fullHeight / SCALE_FROM.height));
  const arrangement = useMemo(() => arrange(view, size.width / scale - 2 * PADDING), [view, size.width, scale]);
  const { rows, column, servers, unused } = arrangement;
  const drawing = useMemo(
    () => ({ view, actions, column, selectedMachine, selectedResource }),
    [view, actions, column, selectedMachine, selectedResource],
  );

  const sites = new Set(rows.flatMap((row) => row.sites.map(({ site }) => site)).filter(Boolean));
  const hasTitles = sites.size > 1 || view.sites.some(({ tickets }) => tickets.length > 0);
  const wanted = Math.max(0, ...[...sites].map((site) => Math.max(ROOM_MIN, heightForAll(view, site, column))));
  const free = (fullHeight / scale - fixedHeight(view, arrangement, hasTitles)) / Math.max(1, rows.length);
  const rails = 21 * Math.max(0, ...rows.map((row) => networksOf(view, row).length));
  const hasNetworks = props.networks ?? free - rails >= Math.min(wanted, 1.6 * ROOM_MIN);
  const room = Math.min(wanted, Math.max(rows.length > 2 ? 48 : ROOM_MIN, free - (hasNetworks ? rails : 0)));
  const drawn = [...rows.flatMap(({ columns }) => columns.map(({ machine }) => machine)), ...servers];
  const columns = Math.max(1, ...rows.map((row) => row.columns.length));
  const style = { zoom: scale, width: columns * column, '--column': `${column}px`, '--columns': columns };
  const [first] = rows;
  return (
    <div className="topology" style={{ height: props.height }}>
      {headline && <Headline view={view} />}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      {/* biome-ignore lint/a11y/useSemanticElements: a drawing, not a form */}
      <div className="topology-box" ref={box} role="group" tabIndex={0} aria-label={landmarks.topology}>
        {size.width > 0 && (
          <div className="drawing" ref={root} style={style as CSSProperties}>
            <DrawingContext value={drawing}>
              {first && <Clients row={first} />}
              {rows.map((row) => (
                <div className="drawing-row" key={row.columns[0]?.machine.name}>
                  <CardRow row={row} room={room} hasTitles={hasTitles} drawn={drawn} />
                  <Suspense>{hasDrbd(view) && <Replication row={row} />}</Suspense>
                  <FenceRail row={row} isLast={row === rows.at(-1)} />
                  {hasNetworks && <NetworkRails row={row} />}
                  <Suspense>
                    {(servers.length > 0 || view.disks.length > 0) && (
                      <Servers row={row} servers={servers} isLast={row === rows.at(-1)} />
                    )}
                  </Suspense>
                </div>
              ))}
              <Footer unused={first ? unused : [...servers, ...unused]} hasCluster={first !== undefined} />
            </DrawingContext>
          </div>
        )}
      </div>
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
