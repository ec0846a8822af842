import { type Grades, LIMITS, type RunSummary, type Status, type ToldGrade } from '../../../../classroom/live/protocol';
import { isExamCopy } from '../../../../engine/policy/attempt-policy';
import { partsIn } from '../../../../engine/steps/whereabouts';
import type { LabView, PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import { awaitsGrading, HIDDEN, isConcealed } from '../../../../lab/grading/display';
import type { Part } from '../../../../lab/steps/outline';
import type { Failure } from '../../../../shell/tty';
import { asTranslated, inBoth, type Translated } from '../../../../text/translated';
import { browserStorage } from '../../../shared/state/browser-storage';
import { engine } from '../../../shared/state/engine';
import { useSession } from '../../../shared/state/session';
import { useRoute } from '../../course/route';
import { isOpen as isPanelOpen } from '../../dock/panels';
import { awaitsTest, isChecking, isOpen, openDisaster, progressOf, verdictOn } from '../../lab/goal-state';
import { PAGES, usePage } from '../../pages';
import { updateOf } from '../../syllabus/lab-update';
import { useSyllabus } from '../../syllabus/state';
import { sentenceOf } from '../../topology/statements/sentence';
import { isWarning } from '../../topology/statements/statement';
import { isUnfinishedByRegrade, resultIdOf } from '../grades';
import { errorExcerpt } from './error-excerpt';
import { type Membership, useLive } from './membership';
import { liveMessages } from './messages';

const GOAL_KEY = 'quorate.class-goal';
/** A reload keeps the time on a goal. A longer absence resets it. */
const BREAK_MS = 600_000;

let failure: (Failure & { readonly at: number }) | null = null;
let timer: { key: string; since: number; seenAt: number } | null = JSON.parse(browserStorage.read(GOAL_KEY) ?? 'null');

export function watchStatus(): void {
  engine().listen((notice) => {
    const { member } = useLive.getState();
    if (notice.kind === 'activity') failure = null;
    else if (notice.kind === 'terminal.offer' && notice.offer.why === 'failure' && member && !member.isPaused)
      failure = { ...notice.offer, at: Date.now() };
  });
  addEventListener('pagehide', () => browserStorage.write(GOAL_KEY, JSON.stringify(timer)));
}

const short = (text: string) => text.slice(0, LIMITS.textLength);
const shortInBoth = (text: Translated) => inBoth((language) => short(text[language]));
const ageOf = (time: number) => Math.max(Date.now() - time, 0);
const activityOf = (id: string, title: Translated) => ({ id: short(id), title: shortInBoth(title) });

/** What the instructor sees of this student. */
export function currentStatus({ isPaused, handSince, grades }: Membership): Status {
  const hand = handSince === undefined ? undefined : { id: handSince, age: ageOf(handSince) };
  if (isPaused) return { hand, isPaused };
  const { unsentSince } = useLive.getState();
  return {
    hand,
    unsent: unsentSince === undefined ? undefined : { age: ageOf(unsentSince) },
    ...currentActivity(grades),
  };
}

const isGraded = (lab: LabView) =>
  !isChecking(lab) && !awaitsGrading(lab) && !isExamCopy(useSession.getState().view.policy);

export function labSummary(lab: LabView): RunSummary {
  const { title = asTranslated(lab.id), part } = useSession.getState().view.labs.find(({ id }) => id === lab.id) ?? {};
  return {
    activity: { ...activityOf(resultIdOf(lab.id), title), step: part && stepOf(part) },
    progress: isGraded(lab) ? progressOf(lab) : undefined,
  };
}

function stepOf({ of, step, kind }: Part) {
  const steps = partsIn(useSession.getState().view.labs, of).map((part) => part.step);
  return { number: [...new Set(steps)].indexOf(step) + 1, kind };
}

function currentActivity(grades?: Grades): Status {
  const page = usePage.getState().page ?? (useSession.getState().view.policy.phase === 'locked' ? 'sitting' : null);
  const { route } = useRoute.getState();
  const { view } = useSession.getState();
  const { lab } = view;
  if (page === 'course' && typeof route === 'object') return { activity: activityOf(route.id, route.title) };
  if (page !== null) return { activity: activityOf(page, PAGES[page].title) };
  if (!lab) {
    const isReading = typeof route === 'object' && isPanelOpen('course');
    return {
      activity: isReading ? activityOf(route.id, route.title) : activityOf('practice', PAGES.sandbox.title),
      ...(view.isOutsideLabs && !view.mayBeReal && { headline: headlineIn(view), error: lastError() }),
    };
  }
  return {
    ...labSummary(lab),
    ...(isGraded(lab) && goalIn(lab, entryOf(grades, resultIdOf(lab.id)))),
    ...(isExamCopy(useSession.getState().view.policy) && { goal: practiceNote(lab) }),
    headline: headlineIn(view),
    error: lastError(),
  };
}

/** Students can read what is shared, and the live view may be on a projector, so an exam has none. */
function headlineIn(view: PublicView): Status['headline'] {
  // The picture then shows another moment than the present one.
  if (view.policy.kind === 'exam' || view.past || view.playback) return undefined;

  return {
    text: inBoth((language) => short(sentenceOf(view, language).title)),
    isWarning: isWarning(sentenceOf(view, 'en').tone),
  };
}

function lastError(): Status['error'] {
  if (!failure) return undefined;

  const { machine, line, output, at } = failure;
  return { machine: short(machine), line: short(line), output: short(errorExcerpt(output)), age: ageOf(at) };
}

/** Stands in for the goal, so that the instructor can step in before the student has done the whole paper. */
function practiceNote(lab: LabView): Status['goal'] {
  const text = inBoth((language) => liveMessages[language].practiceCopy);
  return { id: 'copy', text, age: timeOn(`${lab.id} copy`) };
}

/** The gradebook runs the test itself. After a regrade, an earlier version's goals finish nothing. */
function goalIn(lab: LabView, grade?: ToldGrade): Pick<Status, 'goal' | 'isDone'> {
  // A goal that only awaits the test is met. What fails is then a trial.
  const next = lab.goals.find((goal) => goal.level === 'required' && isOpen(goal, lab) && !awaitsTest(goal, lab));
  const isTestOpen = lab.exam ? !lab.exam.passed : !grade?.passed && Boolean(lab.trials?.length);
  if (!next && isUnfinishedByRegrade(grade) && updateOf(useSyllabus.getState().syllabus, lab.id)) {
    const text = inBoth((language) => liveMessages[language].offer.openUpdate);
    return { goal: { id: 'update', text, age: timeOn(`${lab.id} update`) } };
  }
  if (lab.isOver || !(next || isTestOpen)) return { isDone: !next };
  const disaster = openDisaster(lab);
  const age = timeOn(`${lab.id}/${(next ?? disaster)?.id ?? ''}`);
  if (!next && disaster) return { goal: { id: short(disaster.id), text: shortInBoth(disaster.name), age } };
  if (!next) {
    const text = inBoth((language) => liveMessages[language].passTest);
    return { goal: { id: '', text, reason: failedTrialIn(lab), age } };
  }
  const verdict = verdictOn(next, lab);
  // Students can read what is shared.
  if (isConcealed(next, verdict?.verdict ?? '', lab)) return { goal: { id: short(next.id), text: HIDDEN, age } };
  return {
    goal: { id: short(next.id), text: shortInBoth(next.text), reason: verdict && shortInBoth(verdict.reason), age },
  };
}

/** The first failure of the student's last test, as its tile words it. */
function failedTrialIn({ exam }: LabView): Translated | undefined {
  const tile = exam?.tiles?.find(({ state }) => state === 'failed');
  if (!tile || useSession.getState().view.policy.kind === 'exam') return undefined;

  return inBoth((language) => short([tile.name[language], tile.outcome?.[language]].filter(Boolean).join(': ')));
}

function timeOn(key: string): number {
  const since = timer?.key === key && ageOf(timer.seenAt) < BREAK_MS ? timer.since : Date.now();
  timer = { key, since, seenAt: Date.now() };
  return ageOf(since);
}
