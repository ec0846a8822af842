import { deepEqual } from 'fast-equals';
import {
  ClassError,
  type ClassProblem,
  HEARTBEAT_MS,
  REPORT_MS,
  SEND_MS,
  type StatusAnswer,
} from '../../../../classroom/live/protocol';
import { showError } from '../../../shared/state/actions';
import { useTab } from '../../../shared/state/saving';
import { useSession } from '../../../shared/state/session';
import { askPortfolio } from '../../portfolio/work';
import { joinSyllabus } from '../../syllabus/state';
import { resultIdOf } from '../grades';
import { noteExams } from '../sittings/exams';
import { sendBacklog } from '../sittings/sitting';
import { browserId } from './browser-id';
import { captureWork, isAtRest } from './capturing';
import { changeMembership, type Membership, serverFor, useLive } from './membership';
import { recordOf, sendRecord, showRecordState } from './record';
import { currentStatus } from './status';

const RETRY_MS = 3_000;

let reported = { text: '', at: 0 };
let latest: (StatusAnswer & { readonly member: string }) | null = null;

/** Each step has its own loop, so that a large upload doesn't delay a raised hand. */
export function startReporting(): void {
  void repeat('status', sendStatus);
  void repeat('capture', captureWork);
  void repeat('send', sendRecord, SEND_MS);
  void repeat('backlog', sendBacklog);
  void repeat('receive', async (member) => {
    if (latest?.member !== member.id) return;
    await adoptCompletions(latest.completed);
    if (isAtRest()) await recordOf(member).receiver.receive(latest.record);
  });
}

/** Of several tabs, the one that has the work speaks for the student. */
const isReportingTab = () => useTab.getState() === 'active';

async function repeat(
  kind: keyof ReturnType<typeof useLive.getState>['problems'],
  send: (member: Membership) => Promise<void>,
  everyMs = REPORT_MS,
) {
  let shownError = '';
  for (;;) {
    const { member, invitation } = useLive.getState();
    let problem: ClassProblem | undefined;
    let wait = everyMs;
    try {
      if (member && invitation === null) await send(member);
    } catch (error) {
      if (error instanceof ClassError) problem = error.problem;
      else if (String(error) !== shownError) {
        shownError = String(error);
        showError(error);
      }
      wait = RETRY_MS;
    }
    showRecordState();
    const { problems } = useLive.getState();
    if (problems[kind] !== problem) useLive.setState({ problems: { ...problems, [kind]: problem } });
    await new Promise((resolve) => setTimeout(resolve, wait));
  }
}

async function sendStatus(member: Membership): Promise<void> {
  if (!isReportingTab()) return;
  const status = currentStatus(member);
  const text = JSON.stringify(status, (key, value) => (key === 'age' ? undefined : value));
  const askedAt = performance.now();
  if (text === reported.text && askedAt < reported.at + HEARTBEAT_MS) return;
  const answer = await serverFor(member).report({ ...status, browser: browserId() });
  reported = { text, at: performance.now() };
  noteExams(member, answer.exams, askedAt);
  latest = { ...answer, member: member.id };
  if (answer.announcement?.id !== useLive.getState().announcement?.id)
    useLive.setState({ announcement: answer.announcement });
  if (!deepEqual(answer.grades, member.grades)) changeMembership(member, { grades: answer.grades });
  if (recordOf(member).sender.noteServerStart(answer.atStart)) useLive.setState({ isWorkPacked: false });
  if (status.hand && answer.answeredHand === useLive.getState().member?.handSince)
    changeMembership(member, { handSince: undefined });
  await fetchCourse(member, answer.course);
}

/** The gradebook runs a lab's test even if the student didn't, and may grade by corrected goals. */
async function adoptCompletions(completed: readonly string[]): Promise<void> {
  const { view, entering } = useSession.getState();
  const isBehind = Object.entries(view.marks).some(([key, { done }]) => !done && completed.includes(resultIdOf(key)));
  if (isBehind && !entering) await askPortfolio('markCompleted', completed);
}

export async function fetchCourse(member: Membership, version: number): Promise<void> {
  if (version === member.course) return;
  const files = await serverFor(member).course();
  if (files) await joinSyllabus(JSON.parse(files));
  await recordOf(member).sender.releaseResults();
  changeMembership(member, { course: version });
}
