import { lazy, type ReactNode, Suspense, useCallback, useMemo, useState } from 'react';
import type { PublicView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { groupByPartition } from '../../shared/state/cluster';
import { useLocked } from '../../shared/state/locks';
import { sessionActions, useSession } from '../../shared/state/session';
import { ListToggle } from '../../shared/ui/ListToggle';
import { useSize } from '../../shared/ui/use-size';
import { useIsTimeShown } from '../dock/time-shown';
import { PlaybackBar } from '../finale/PlaybackBar';
import { usePlan } from '../outline/use-plan';
import type { TopologyActions } from './actions';
import type { Cut } from './CutNote';
import { classes } from './drawing';
import { warnsOfCommand } from './effects/warning';
import { Headline } from './Headline';
import { liveActions } from './live-actions';
import { LiveClock } from './mechanism/LiveClock';
import { topologyMessages } from './messages';
import { LazyOrders } from './orders/LazyOrders';
import { toggleDetails, useStageLevel } from './stage-level';
import { StageBar } from './subjects/StageBar';
import { shownRefusals } from './subjects/shown-refusals';
import { useStage } from './subjects/use-stage';
import { Topology } from './Topology';
import { useDrawnView } from './use-drawn-view';
import './topology-panel.css';

const QuorumPanel = lazy(() => import('../why/QuorumPanel'));
const DiskPanel = lazy(() => import('../disks/DiskPanel'));
const PartPanel = lazy(() => import('./storage/facts/PartPanel'));
const ReasonPanel = lazy(() => import('./reason/ReasonPanel'));
const WhyPanel = lazy(() => import('../why/WhyPanel'));
const MachineDetails = lazy(() => import('./MachineDetails'));
const MachineList = lazy(() => import('./MachineList'));
const CutNote = lazy(() => import('./CutNote'));
const PowerMenu = lazy(() => import('./PowerMenu'));
const SubjectPicture = lazy(() => import('./subjects/SubjectPicture'));
const RebootNote = lazy(() => import('./subjects/RebootNote'));
const LastCommand = lazy(() => import('./effects/LastCommand'));
const Refusals = lazy(() => import('./subjects/Refusals'));
const Legend = lazy(() => import('./Legend'));

/** From this width on, the details of a selection stand beside the drawing. */
const WIDE_FROM = 760;

interface Props {
  readonly buttons?: ReactNode;
  /** The place under the terminals is in sight too. */
  readonly isBesideTerminals?: boolean;
}

/** The running lab's topology, as a drawing or a list, with the details of what is selected in it. */
export function TopologyPanel({ buttons, isBesideTerminals }: Props) {
  const core = useMessages();
  const t = useMessages(topologyMessages).topology;
  const live = useDrawnView();
  const stage = useStage();
  const copy = stage.shown?.rebooted?.scene;
  const view = copy ?? live;
  const level = useStageLevel();
  const hasDetails = level === 'details';
  const isPast = useSession((session) => session.view.past !== null);
  const hasCommand = useSession((session) =>
    hasDetails ? session.view.lastCommand !== null : warnsOfCommand(session.view),
  );
  const hasRefusals = useSession((session) => shownRefusals(session.view.refusals, level).length > 0);
  const selection = useSession((session) => session.selection);
  const [panel, { width }] = useSize<HTMLElement>();
  const plan = usePlan(live);
  const [asList, setAsList] = useState(false);
  const [cut, setCut] = useState<Cut | null>(null);
  const [isRefusalShown, setRefusalShown] = useState(false);
  const closeNote = useCallback(() => setCut(null), []);
  const [menu, setMenu] = useState<{ machine: string; x: number; y: number } | null>(null);
  const areFaultsLocked = useLocked('faults');
  const actions = useMemo(
    (): TopologyActions => ({
      ...liveActions((made) => setCut(hasDetails ? made : null)),
      ...(!areFaultsLocked && { powerMenu: (machine, at) => setMenu({ machine, ...at }) }),
    }),
    [areFaultsLocked, hasDetails],
  );
  const isTimeShown = useIsTimeShown();
  // Before anything has been built, there is nothing to break or to explain.
  const isBare = !isTimeShown && Object.values(view.machines).every(({ site, roles }) => !site && !roles);
  const drawnActions = useMemo(
    () => (isBare ? { ...actions, powerMenu: undefined, toggleCable: undefined } : actions),
    [actions, isBare],
  );
  const menuMachine = menu && view.machines[menu.machine];
  const inStorage = {
    selectedPart: selection?.kind === 'storage' ? selection.part : undefined,
    selectedDisk: selection && 'disk' in selection ? selection.disk : undefined,
  };
  const hasLegend = selection?.kind === 'legend';
  const isWhyLocked = useLocked('why');
  const hasReason = selection?.kind === 'headline';
  const reason = { isShown: hasReason, toggle: () => sessionActions.select(hasReason ? null : { kind: 'headline' }) };
  const isWide = width >= WIDE_FROM;
  const hasTools = hasDetails && stage.subject === 'cluster' && !copy;
  const hasNotice = hasDetails && !cut && !selection && stage.subject === 'cluster' && !stage.reboot;
  const isNoDeviceNoted = hasNotice && view.hold === 'no-fencing' && Object.keys(view.resources).length > 0;
  return (
    <section
      className={classes('topology-panel', isWide && 'is-wide', copy && 'is-copy', isPast && 'is-past')}
      data-level={level}
      ref={panel}
      aria-label={core.landmarks.topology}
    >
      <PlaybackBar />
      <Headline
        view={view}
        level={level}
        summary={stage.shown?.diagram?.summary}
        reason={isWhyLocked || copy ? undefined : reason}
      >
        <div className="stage-tools">
          <button type="button" className="bar-button details-switch" aria-pressed={hasDetails} onClick={toggleDetails}>
            {core.topology.details}
          </button>
          <div>
            {hasTools && !isBare && (
              <button
                type="button"
                className="bar-button"
                aria-pressed={hasLegend}
                onClick={() => sessionActions.select(hasLegend ? null : { kind: 'legend' })}
              >
                {t.legend}
              </button>
            )}
            {hasTools && <ListToggle label={t.asList} asList={asList} onChange={setAsList} />}
            {buttons}
          </div>
        </div>
      </Headline>
      {stage.isOffered && <StageBar stage={stage} level={level} isBare={isBare} />}
      {Object.keys(view.machines).length === 0 ? (
        <p className="empty">{t.nothing}</p>
      ) : stage.subject !== 'cluster' ? (
        <Suspense fallback={<div className="topology" />}>
          <LiveClock>
            <SubjectPicture
              subject={stage.subject}
              level={level}
              diagram={stage.shown?.diagram}
              view={view}
              actions={copy ? undefined : drawnActions}
              hasCause={isRefusalShown}
              selection={inStorage}
              plan={copy ? undefined : plan}
            />
          </LiveClock>
        </Suspense>
      ) : copy ? (
        <Topology level={level} view={copy} headline={false} />
      ) : asList && hasDetails ? (
        <Suspense>
          <MachineList view={view} actions={actions} />
          <LazyOrders view={view} actions={actions} />
        </Suspense>
      ) : (
        <LiveClock>
          <Topology
            view={view}
            actions={drawnActions}
            headline={false}
            level={level}
            narration={hasDetails && (isWide || !selection)}
            hasCause={isRefusalShown || isNoDeviceNoted}
            plan={plan}
            isTrimmed={selection !== null && selection.kind !== 'storage' && !hasReason && !isWide}
            {...inStorage}
            selectedMachine={selection && 'machine' in selection ? selection.machine : null}
            selectedResource={selection?.kind === 'resource' ? selection.resource : null}
          />
        </LiveClock>
      )}
      <Suspense>
        {!stage.reboot && hasRefusals && (
          <Refusals
            stage={stage}
            level={level}
            isUnderTerminals={isBesideTerminals && !hasDetails}
            onShow={setRefusalShown}
          />
        )}
      </Suspense>
      <Suspense>{stage.reboot && <RebootNote stage={stage} />}</Suspense>
      {cut && hasDetails ? (
        <Suspense>
          <CutNote key={JSON.stringify(cut)} cut={cut} close={closeNote} />
        </Suspense>
      ) : (
        hasNotice && <Notice view={view} />
      )}
      <Suspense>{hasCommand && !stage.reboot && !selection && <LastCommand />}</Suspense>
      <Suspense>
        <Selected actions={actions} />
      </Suspense>
      <Suspense>
        {menu && menuMachine && <PowerMenu machine={menuMachine} at={menu} close={() => setMenu(null)} />}
      </Suspense>
    </section>
  );
}

function Selected({ actions }: { actions: TopologyActions }) {
  const selection = useSession((session) => session.selection);
  const isWhyLocked = useLocked('why');
  if (!selection) return null;
  switch (selection.kind) {
    case 'legend':
      return <Legend />;
    case 'headline':
      return isWhyLocked ? <WhyOff /> : <ReasonPanel />;
    case 'disk':
      return <DiskPanel id={selection.disk} />;
    case 'storage':
      return <PartPanel id={selection.part} />;
    case 'quorum':
      return isWhyLocked ? <WhyOff /> : <QuorumPanel />;
    case 'resource':
      return isWhyLocked ? <WhyOff /> : <WhyPanel resource={selection.resource} />;
    default:
      return <MachineDetails machine={selection.machine} actions={actions} />;
  }
}

function WhyOff() {
  const t = useMessages().app;
  const isDrill = useSession(({ view }) => view.lab?.isDrill);
  return (
    <p className="topology-notice locked-note" role="status">
      {isDrill ? t.whyOffInDrills : t.whyLocked}{' '}
      <button type="button" className="quiet-button" onClick={() => sessionActions.select(null)}>
        {t.close}
      </button>
    </p>
  );
}

/** Shows why no resource can run, or, where no lab says what to do, how to create the first one. */
function Notice({ view }: { view: PublicView }) {
  const t = useMessages(topologyMessages).resource;
  const { partitions } = groupByPartition(view);
  const first = Object.values(view.resources).find(({ idle }) => idle !== null) ?? Object.values(view.resources)[0];
  if (view.hold !== null && first)
    return (
      <p className="topology-notice is-hold">
        {t.hold[view.hold]}{' '}
        <button
          type="button"
          className="quiet-button"
          onClick={() => sessionActions.select({ kind: 'resource', resource: first.id })}
        >
          {t.what}
        </button>
      </p>
    );

  // The view has no resources until the code that reads them has arrived.
  const isLoading = view.health.state === 'checking' && view.sites.length === 0;
  if (first || isLoading || !view.isOutsideLabs || !partitions.some(({ belief }) => belief.dc !== null)) return null;
  return (
    <p className="topology-notice">
      {t.none} <code>pcs resource create r1 ocf:pacemaker:Dummy</code>
    </p>
  );
}
