import { LIMITS, type Status } from '../../../../classroom/live/protocol';
import type { LabView } from '../../../../engine/views/view';
import { awaitsGrading, HIDDEN, isConcealed } from '../../../../lab/grading/display';
import type { Failure } from '../../../../shell/tty';
import { asTranslated, inBoth, type Translated } from '../../../../text/translated';
import { browserStorage } from '../../../shared/state/browser-storage';
import { engine } from '../../../shared/state/engine';
import { useSession } from '../../../shared/state/session';
import { useRoute } from '../../../student/course/route';
import { isOpen as isPanelOpen } from '../../../student/dock/panels';
import { isChecking, isOpen, verdictOn } from '../../../student/lab/goal-state';
import { PAGES, usePage } from '../../../student/pages';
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

/** What the instructor sees of this student. Outside labs it has no terminal text, which may be about a real cluster. */
export function currentStatus({ isPaused, handSince }: Membership): Status {
  const hand = handSince === undefined ? undefined : { id: handSince, age: ageOf(handSince) };
  if (isPaused) return { hand, isPaused };
  const [{ page }, { route }, { lab, labs }] = [usePage.getState(), useRoute.getState(), useSession.getState().view];
  if (page !== null) return { hand, activity: activityOf(page, PAGES[page].title) };
  if (!lab) {
    const isReading = typeof route === 'object' && isPanelOpen('course');
    return {
      hand,
      activity: isReading ? activityOf(route.id, route.title) : activityOf('practice', PAGES.practice.title),
    };
  }
  return {
    hand,
    // Each student's copy of a drill or an imported lab may have its own fingerprint.
    activity: activityOf(
      lab.id.replace(/@.*/, ''),
      labs.find(({ id }) => id === lab.id)?.title ?? asTranslated(lab.id),
    ),
    ...(!isChecking(lab) && !awaitsGrading(lab) && progressIn(lab)),
    ...(failure && {
      error: {
        machine: short(failure.machine),
        line: short(failure.line),
        output: short(errorExcerpt(failure.output)),
        age: ageOf(failure.at),
      },
    }),
  };
}

function progressIn(lab: LabView): Pick<Status, 'progress' | 'goal'> {
  const required = lab.goals.filter(({ level }) => level === 'required');
  const open = required.filter((goal) => isOpen(goal, lab));
  const progress = { met: required.length - open.length, of: required.length };
  const [next] = open;
  const isTestOpen = lab.exam ? !lab.exam.passed : Boolean(lab.trials?.length);
  if (lab.isOver || !(next || isTestOpen)) return { progress };
  const age = timeOn(`${lab.id}/${next?.id ?? ''}`);
  if (!next) return { progress, goal: { id: '', text: inBoth((language) => liveMessages[language].passTest), age } };
  const verdict = verdictOn(next, lab);
  // Students can read what is shared.
  if (isConcealed(next, verdict?.verdict ?? '', lab))
    return { progress, goal: { id: short(next.id), text: HIDDEN, age } };
  return {
    progress,
    goal: { id: short(next.id), text: shortInBoth(next.text), reason: verdict && shortInBoth(verdict.reason), age },
  };
}

function timeOn(key: string): number {
  const since = timer?.key === key && ageOf(timer.seenAt) < BREAK_MS ? timer.since : Date.now();
  timer = { key, since, seenAt: Date.now() };
  return ageOf(since);
}
