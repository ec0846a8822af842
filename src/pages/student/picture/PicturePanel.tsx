import { lazy, Suspense, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { clusterPicture, partitionCount } from '../../shared/state/cluster';
import { healthOf } from '../../shared/state/health';
import { useSession } from '../../shared/state/session';
import { ListIcon } from '../../shared/ui/icons';
import { PopupMenu } from '../../shared/ui/PopupMenu';
import { DiskRail } from '../disks/DiskRail';
import { ScreeningBar } from '../lab/ScreeningBar';
import { type Cut, CutNote } from './CutNote';
import { textWidth } from './chips';
import { drawPicture } from './draw';
import type { PictureActions } from './drawing';
import { Facts } from './Facts';
import { MachineList } from './MachineList';
import { powerItems } from './power';
import { sceneOf } from './scene';
import '../../shared/styles/resources.css';

const QuorumPanel = lazy(() => import('../why/QuorumPanel'));
const Dangers = lazy(async () => ({ default: (await import('../faults/FaultBench')).Dangers }));
const DiskPanel = lazy(() => import('../disks/DiskPanel'));
const WhyPanel = lazy(() => import('../why/WhyPanel'));

/** Beyond this width and height (CSS pixels) the drawing grows with its box, so far. */
const SCALE_FROM = 520;
const SCALE_MAX = 1.5;

const stillMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** The picture of the cluster, or the same as a list. */
export function PicturePanel() {
  const words = useMessages();
  const [asList, setAsList] = useState(false);
  const [cut, setCut] = useState<Cut | null>(null);
  const closeNote = useCallback(() => setCut(null), []);
  const selection = useSession((session) => session.selection);
  const selected = selection !== null && 'machine' in selection ? selection.machine : null;
  const resource = selection?.kind === 'resource' ? selection.resource : null;
  const endangered = useSession((session) => session.view.dangers.length > 0);
  const empty = useSession((session) => Object.keys(session.view.machines).length === 0);
  return (
    <section className="picture-panel" aria-label={words.landmarks.picture}>
      <ScreeningBar />
      <header className="picture-head">
        {cut ? <CutNote key={JSON.stringify(cut)} cut={cut} close={closeNote} /> : <Summary />}
        <button
          type="button"
          className="bar-button picture-switch"
          aria-pressed={asList}
          onClick={() => setAsList(!asList)}
        >
          <ListIcon />
          <span>{asList ? words.picture.asPicture : words.picture.asList}</span>
        </button>
      </header>
      {endangered && (
        <Suspense>
          <Dangers />
        </Suspense>
      )}
      {resource === null && !endangered && <Notice />}
      {empty ? (
        <p className="empty">{words.picture.nothing}</p>
      ) : asList ? (
        <MachineList />
      ) : (
        <Drawing selected={selected} resource={resource} showList={() => setAsList(true)} tell={setCut} />
      )}
      {selected !== null && <Facts machine={selected} />}
      {resource !== null && (
        <Suspense>
          <WhyPanel resource={resource} />
        </Suspense>
      )}
      {selection?.kind === 'disk' && (
        <Suspense>
          <DiskPanel id={selection.disk} />
        </Suspense>
      )}
      {selection?.kind === 'quorum' && (
        <Suspense>
          <QuorumPanel />
        </Suspense>
      )}
    </section>
  );
}

/** The cluster in a word: none, how many members, how many partitions. */
function Summary() {
  const words = useMessages();
  const view = useSession((session) => session.view);
  const { islands } = clusterPicture(view);
  const [first] = islands;
  if (!first) return <span>{words.picture.noCluster}</span>;
  if (partitionCount(islands) > 0)
    return <span className="is-bad">{words.status.partitions(partitionCount(islands))}</span>;
  const { running, of, failed } = healthOf(view.resources);
  return (
    <span>
      {islands.map(({ belief }) => words.picture.members(belief.members.length)).join(' + ')}
      {of > 0 && (
        <>
          {' · '}
          <span className={running < of ? 'is-warn' : 'is-good'}>{words.resource.running(running, of)}</span>
        </>
      )}
      {failed > 0 && (
        <>
          {' · '}
          <span className="is-bad">{words.resource.needLook(failed)}</span>
        </>
      )}
    </span>
  );
}

/** What keeps all resources from running; or how to get the first one. */
function Notice() {
  const words = useMessages().resource;
  const view = useSession((session) => session.view);
  const { islands } = clusterPicture(view);
  const first = Object.values(view.resources).find(({ idle }) => idle !== null) ?? Object.values(view.resources)[0];
  if (view.hold !== null && first)
    return (
      <p className="picture-notice is-hold">
        {words.hold[view.hold]}{' '}
        <button
          type="button"
          className="quiet-button"
          onClick={() => useSession.setState({ selection: { kind: 'resource', resource: first.id } })}
        >
          {words.what}
        </button>
      </p>
    );
  if (first || !islands.some(({ belief }) => belief.dc !== null)) return null;
  return (
    <p className="picture-notice">
      {words.none} <code>pcs resource create r1 ocf:pacemaker:Dummy</code>
    </p>
  );
}

function Drawing(props: {
  selected: string | null;
  resource: string | null;
  showList: () => void;
  /** Called with what a click has cut; null when it healed something. */
  tell: (cut: Cut | null) => void;
}) {
  const { selected, resource, showList, tell } = props;
  const words = useMessages();
  const view = useSession((session) => session.view);
  const box = useRef<HTMLDivElement>(null);
  const svg = useRef<SVGSVGElement>(null);
  const [size, setSize] = useState({ width: 0, height: 0 });
  const [menu, setMenu] = useState<{ machine: string; x: number; y: number } | null>(null);
  const { machines, networks, disks, resources, faults } = view;
  // A large picture is for a lecture: everything in it is larger.
  const scale = Math.max(1, Math.min(SCALE_MAX, size.width / SCALE_FROM, size.height / SCALE_FROM));
  const trayLabel = textWidth(words.resource.tray, 11) + 10;
  // Only what is drawn may draw again: the clock ticks twenty times a second.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the scene depends on these parts of the view
  const scene = useMemo(
    () => sceneOf(view, size.width / scale, size.height / scale, { selected: resource, trayLabel }),
    [machines, networks, disks, resources, faults, size, resource, trayLabel],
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
    const actions: PictureActions = {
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
        tell(isCut ? link : null);
      },
      toggleCable: async ({ machine, nic, network, state }) => {
        const done = await act.fault({ kind: 'cable', machine, nic, plugged: state === 'unplugged' });
        tell(state === 'unplugged' || done !== 'done' ? null : { kind: 'cable', machine, nic, network });
      },
    };
    drawPicture(svg.current, scene, {
      words,
      actions,
      selected,
      selectedResource: resource,
      still: stillMotion.matches,
    });
  }, [scene, words, selected, resource, showList, tell, size]);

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
        aria-label={words.landmarks.picture}
      >
        <DiskRail scene={scene} showList={showList} />
      </svg>
      {menu && machine && (
        <PopupMenu
          at={menu}
          close={() => setMenu(null)}
          label={words.power.label(menu.machine)}
          items={powerItems(machine, words)}
        />
      )}
    </div>
  );
}
