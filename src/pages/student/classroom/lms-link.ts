import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import type { HandedIn } from '../../../engine/class/hand-in';
import type { Refusal } from '../../../engine/class/refusal';
import { entryOf } from '../../../kernel/records';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useImportState } from '../lab/import-state';
import { askClass } from './ask';
import { nameLearner } from './learner';

/** What the page does for the frame. */
export interface LmsPage {
  handIn(rehearsed: boolean): Promise<HandedIn | null>;
  /** Present if the LMS has work that this browser lacks. It opens that work, or answers why it can't. */
  readonly takeOver?: () => Promise<Refusal | null>;
}

/** The interface that the frame of a SCORM or cmi5 package offers the page inside it, as `quorateLms`. */
export interface LmsFrame {
  readonly learner: string;
  /** The result that the LMS has. */
  readonly code: string | null;
  ready(page: LmsPage): void;
  /** Called whenever the verdict on a goal or a trial changes, and regularly during work in an exam. */
  changed(): void;
  /** Called when the student leaves the package's lab, which alone is reported, or returns to it. */
  setLabOpen(isOpen: boolean): void;
}

/** Who worked last in each lab, as releases before 0.3.0 noted it. Now the saved work names its learner. */
const useLearners = create<Record<string, string | undefined>>()(persist(() => ({}), { name: 'quorate.learners' }));

/** Each report is a request to the LMS, which a whole class shares. */
const EXAM_REPORT_MS = 5_000;

/** An exam has no verdicts until its end, so its work is reported as it goes. */
function watchExam(frame: LmsFrame, lab: string): void {
  let isDue = false;
  const report = () => {
    isDue = false;
    frame.changed();
  };

  useSession.subscribe(({ view, actions }, before) => {
    if (isDue || view.lab?.id !== lab || view.lab.endsAt === undefined) return;
    if (actions === before.actions && view.clock.waitingFor === before.view.clock.waitingFor) return;

    isDue = true;
    setTimeout(report, EXAM_REPORT_MS);
  });
}

/** Starts reporting the open lab to the LMS. */
export async function joinLms(): Promise<void> {
  const frame = (parent as { quorateLms?: LmsFrame }).quorateLms;
  if (!frame || useImportState.getState().problems.length > 0) return;
  const lab = await askClass('lab');
  if (!lab?.includes('@')) return;
  const previous = entryOf(useLearners.getState(), lab);
  if (previous !== undefined) {
    await nameLearner(frame.learner, previous);
    useLearners.setState({ [lab]: undefined });
  }

  const { code, learner } = frame;
  const resumed = code ? await askClass('resume', code).catch(showError) : 'nothing-new';
  const takeOver = async () => {
    const outcome = await askClass('resume', code ?? '', true);
    return typeof outcome === 'string' ? null : outcome.refused;
  };
  const isOpen = () => useSession.getState().view.lab?.id === lab;
  frame.ready({
    handIn: async (rehearsed) => (isOpen() ? askClass('handIn', learner, rehearsed, 'lms') : null),
    takeOver: resumed === 'resumed' || resumed === 'nothing-new' ? undefined : takeOver,
  });

  useSession.subscribe(({ view }, before) => {
    if (view.labId !== before.view.labId) frame.setLabOpen(view.labId === lab);
  });

  watchExam(frame, lab);

  let told = '';
  useSession.subscribe(({ view }) => {
    const verdicts = view.lab?.verdicts.map(({ verdict, credit }) => verdict === 'met' || credit || 0).join() ?? '';
    const standing = `${verdicts} ${view.lab?.endsAt} ${view.lab?.exam?.faults.map(({ verdict }) => verdict)}`;
    if (!isOpen() || verdicts === '' || standing === told) return;
    told = standing;
    frame.changed();
  });
}
