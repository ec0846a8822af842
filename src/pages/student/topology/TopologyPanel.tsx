import { lazy, Suspense, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { groupByPartition, partitionCount } from '../../shared/state/cluster';
import { useLocked } from '../../shared/state/locks';
import { summarizeResources } from '../../shared/state/resource-summary';
import { useSession } from '../../shared/state/session';
import { ListIcon } from '../../shared/ui/icons';
import { LockedNote } from '../../shared/ui/LockedNote';
import { PopupMenu } from '../../shared/ui/PopupMenu';
import { DiskRail } from '../disks/DiskRail';
import { PlaybackBar } from '../lab/PlaybackBar';
import { type Cut, CutNote } from './CutNote';
import { textWidth } from './chips';
import { drawTopology } from './draw';
import type { TopologyActions } from './drawing';
import { MachineDetails } from './MachineDetails';
import { MachineList } from './MachineList';
import { topologyMessages } from './messages';
import { powerItems } from './power';
import { layoutScene } from './scene';
import '../../shared/styles/resources.css';

const QuorumPanel = lazy(() => import('../why/QuorumPanel'));
const Dangers = lazy(async () => ({ default: (await import('../faults/FaultPanel')).Dangers }));
const DiskPanel = lazy(() => import('../disks/DiskPanel'));
const WhyPanel = lazy(() => import('../why/WhyPanel'));

/** Above this width and height (CSS px), the drawing is scaled up with its container, at most by SCALE_MAX. */
const SCALE_FROM = 520;
const SCALE_MAX = 1.5;

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** The cluster's topology, as a diagram or a list. */
export function TopologyPanel() {
  const t = { ...useMessages(), ...useMessages(topologyMessages) };
  const [asList, setAsList] = useState(false);
  const [cut, setCut] = useState<Cut | null>(null);
  const closeNote = useCallback(() => setCut(null), []);
  const selection = useSession((session) => session.selection);
  const selected = selection !== null && 'machine' in selection ? selection.machine : null;
  const resource = selection?.kind === 'resource' ? selection.resource : null;
  const isWhyLocked = useLocked('why');
  const hasDangers = useSession((session) => session.view.dangers.length > 0);
  const empty = useSession((session) => Object.keys(session.view.machines).length === 0);
  return (
    <section className="picture-panel" aria-label={t.landmarks.picture}>
      <PlaybackBar />
      <header className="picture-head">
        {cut ? <CutNote key={JSON.stringify(cut)} cut={cut} close={closeNote} /> : <Summary />}
        <button
          type="button"
          className="bar-button picture-switch"
          aria-pressed={asList}
          onClick={() => setAsList(!asList)}
        >
          <ListIcon />
          <span>{asList ? t.picture.asPicture : t.picture.asList}</span>
        </button>
      </header>
      {hasDangers && (
        <Suspense>
          <Dangers />
        </Suspense>
      )}
      {resource === null && !hasDangers && <Notice />}
      {empty ? (
        <p className="empty">{t.picture.nothing}</p>
      ) : asList ? (
        <MachineList />
      ) : (
        <Diagram selected={selected} resource={resource} showList={() => setAsList(true)} onCut={setCut} />
      )}
      {selected !== null && <MachineDetails machine={selected} />}
      {isWhyLocked && (resource !== null || selection?.kind === 'quorum') && <LockedNote />}
      {resource !== null && !isWhyLocked && (
        <Suspense>
          <WhyPanel resource={resource} />
        </Suspense>
      )}
      {selection?.kind === 'disk' && (
        <Suspense>
          <DiskPanel id={selection.disk} />
        </Suspense>
      )}
      {selection?.kind === 'quorum' && !isWhyLocked && (
        <Suspense>
          <QuorumPanel />
        </Suspense>
      )}
    </section>
  );
}

/** A one-line summary: members or partitions, and running resources. */
function Summary() {
  const t = { ...useMessages(), ...useMessages(topologyMessages) };
  const view = useSession((session) => session.view);
  const { partitions } = groupByPartition(view);
  const [first] = partitions;
  if (!first) return <span>{t.picture.noCluster}</span>;
  if (partitionCount(partitions) > 0)
    return <span className="is-bad">{t.status.partitions(partitionCount(partitions))}</span>;
  const { running, total: of, failed } = summarizeResources(view.resources);
  return (
    <span>
      {partitions.map(({ belief }) => t.picture.members(belief.members.length)).join(' + ')}
      {of > 0 && (
        <>
          {' · '}
          <span className={running < of ? 'is-warn' : 'is-good'}>{t.resource.running(running, of)}</span>
        </>
      )}
      {failed > 0 && (
        <>
          {' · '}
          <span className="is-bad">{t.resource.needLook(failed)}</span>
        </>
      )}
    </span>
  );
}

/** Shows why no resource can run, or how to create the first one. */
function Notice() {
  const t = useMessages(topologyMessages).resource;
  const view = useSession((session) => session.view);
  const { partitions } = groupByPartition(view);
  const first = Object.values(view.resources).find(({ idle }) => idle !== null) ?? Object.values(view.resources)[0];
  if (view.hold !== null && first)
    return (
      <p className="picture-notice is-hold">
        {t.hold[view.hold]}{' '}
        <button
          type="button"
          className="quiet-button"
          onClick={() => useSession.setState({ selection: { kind: 'resource', resource: first.id } })}
        >
          {t.what}
        </button>
      </p>
    );
  if (first || !partitions.some(({ belief }) => belief.dc !== null)) return null;
  return (
    <p className="picture-notice">
      {t.none} <code>pcs resource create r1 ocf:pacemaker:Dummy</code>
    </p>
  );
}

function Diagram(props: {
  selected: string | null;
  resource: string | null;
  showList: () => void;
  /** Called with the link or cable that a click has cut, or null if the click repaired one. */
  onCut: (cut: Cut | null) => void;
}) {
  const { selected, resource, showList, onCut } = props;
  const [core, own] = [useMessages(), useMessages(topologyMessages)];
  const t = useMemo(() => ({ ...core, ...own }), [core, own]);
  const view = useSession((session) => session.view);
  const box = useRef<HTMLDivElement>(null);
  const svg = useRef<SVGSVGElement>(null);
  const [size, setSize] = useState({ width: 0, height: 0 });
  const [menu, setMenu] = useState<{ machine: string; x: number; y: number } | null>(null);
  const { machines, networks, disks, resources, faults, blocks } = view;
  // A large panel usually means a projector, so scale everything up.
  const scale = Math.max(1, Math.min(SCALE_MAX, size.width / SCALE_FROM, size.height / SCALE_FROM));
  const trayLabel = textWidth(t.resource.tray, 11) + 10;
  // Depend only on the parts that are drawn: the view itself changes 20 times a second as the clock ticks.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the scene depends on these parts of the view
  const scene = useMemo(
    () => layoutScene(view, size.width / scale, size.height / scale, { selected: resource, trayLabel }),
    [machines, networks, disks, resources, faults, blocks, size, resource, trayLabel],
  );

  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const measure = () => setSize({ width: element.clientWidth, height: element.clientHeight });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  useEffect(() => {
    if (!svg.current || size.width === 0) return;
    const actions: TopologyActions = {
      select: (machine) => useSession.setState({ selection: { kind: 'machine', machine } }),
      selectResource: (id) => useSession.setState({ selection: { kind: 'resource', resource: id } }),
      showAll: (machine) => {
        if (machine === null) showList();
        else useSession.setState({ selection: { kind: 'machine', machine } });
      },
      explainQuorum: () => useSession.setState({ selection: { kind: 'quorum' } }),
      openTerminal: act.showTerminal,
      powerMenu: (machine, at) => setMenu({ machine, ...at }),
      toggleLink: async ({ network, from, to, repairs }, oneWay) => {
        const link = { kind: 'link', network, from: from.machine.name, to: to.machine.name, oneWay } as const;
        for (const repair of repairs) await act.fault(repair);
        const isCut = repairs.length === 0 && (await act.fault({ ...link, cut: true })) === 'done';
        onCut(isCut ? link : null);
      },
      toggleCable: async ({ machine, nic, network, state }) => {
        const done = await act.fault({ kind: 'cable', machine, nic, plugged: state === 'unplugged' });
        onCut(state === 'unplugged' || done !== 'done' ? null : { kind: 'cable', machine, nic, network });
      },
    };
    drawTopology(svg.current, scene, {
      t,
      actions,
      selected,
      selectedResource: resource,
      reducedMotion: reducedMotion.matches,
    });
  }, [scene, t, selected, resource, showList, onCut, size]);

  const machine = menu ? machines[menu.machine] : undefined;
  return (
    <div className="picture-box" ref={box}>
      {/* biome-ignore lint/a11y/useSemanticElements: an svg can't be a fieldset */}
      <svg
        ref={svg}
        width={size.width}
        height={scene.height * scale}
        viewBox={`0 0 ${size.width / scale} ${scene.height}`}
        role="group"
        aria-label={t.landmarks.picture}
      >
        <DiskRail scene={scene} showList={showList} />
      </svg>
      {menu && machine && (
        <PopupMenu
          at={menu}
          close={() => setMenu(null)}
          label={t.power.label(menu.machine)}
          items={powerItems(machine, t)}
        />
      )}
    </div>
  );
}
