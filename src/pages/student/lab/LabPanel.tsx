import { lazy, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { usePart } from '../stepped/use-part';
import { isImported, useImportState } from './import-state';
import { Lab } from './Lab';
import { LabMenu } from './LabMenu';
import { LabScroll } from './LabScroll';
import { ModeLabel } from './Mode';
import { labMessages } from './messages';
import { TimeLeft } from './TimeLeft';
import './column.css';
import './goal-rows.css';
import './lab-column.css';

const PartPanel = lazy(() => import('../stepped/PartPanel'));
const ShopPanel = lazy(() => import('../shop/ShopPanel'));
const DrillActions = lazy(() => import('../drills/DrillActions'));
const TaskActions = lazy(() => import('../tasks/TaskActions'));
const SandboxNotes = lazy(() => import('../sandbox/SandboxNotes'));
const DeadlineWarning = lazy(() => import('./DeadlineWarning'));
const SittingClock = lazy(() => import('../classroom/sittings/SittingClock'));

/** The workspace's left column: a title, and under it a lab's text, its result or a sandbox's suggestions. */
export function LabPanel() {
  const t = useMessages().lab;
  const lab = useSession((session) => session.view.lab);
  const { kind, timekeeper } = usePolicy();
  const part = usePart();
  const content = lab ? <OpenLab key={lab.id} lab={lab} /> : <NoLab />;

  if (part)
    return (
      <section className="lab-panel" aria-label={t.title}>
        <Suspense>
          <PartPanel key={part.id} part={part}>
            {content}
          </PartPanel>
        </Suspense>
      </section>
    );

  return (
    <section className="lab-panel" aria-label={t.title}>
      <header className="lab-header">
        <LabMenu />
        {lab && <TimeLeft lab={lab} />}
        <Suspense>{timekeeper === 'server' && <SittingClock />}</Suspense>
        {lab && <ModeLabel lab={lab} />}
        <Suspense>{lab && kind === 'drill' && <DrillActions key={lab.id} lab={lab} />}</Suspense>
        <Suspense>{lab && kind === 'task' && <TaskActions key={lab.id} lab={lab} />}</Suspense>
      </header>
      <Suspense>{(timekeeper === 'server' || lab?.deadline !== undefined) && <DeadlineWarning />}</Suspense>
      {content}
    </section>
  );
}

function OpenLab({ lab }: { lab: LabView }) {
  const { plannedTiles, gradeAfterRestart, deadline } = lab;
  // Work that ends, by a button or a clock, needs the ordinary result.
  if (!plannedTiles || gradeAfterRestart || deadline !== undefined) return <Lab lab={lab} />;

  return (
    <Suspense>
      <ShopPanel lab={lab} plannedTiles={plannedTiles} />
    </Suspense>
  );
}

function NoLab() {
  const { unknown } = useMessages().lab;
  const { loading } = useMessages(labMessages);
  const unknownLab = useSession(({ view }) => view.unknownLab);
  const isOutsideLabs = useSession(({ view }) => view.isOutsideLabs);
  const isLookingUp = useImportState(({ lastLookup }) => isImported(unknownLab) && lastLookup !== unknownLab);

  if (isOutsideLabs)
    return (
      <Suspense>
        <SandboxNotes />
      </Suspense>
    );

  return (
    <LabScroll>
      <p className="empty">{unknownLab && !isLookingUp ? unknown(unknownLab) : loading}</p>
    </LabScroll>
  );
}
