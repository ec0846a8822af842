import {
  ClassError,
  type ClassProblem,
  HEARTBEAT_MS,
  REPORT_MS,
  type StatusAnswer,
} from '../../../../classroom/live/protocol';
import { showError } from '../../../shared/state/actions';
import { browserStorage } from '../../../shared/state/browser-storage';
import { useSession } from '../../../shared/state/session';
import { joinSyllabus } from '../../../student/syllabus/state';
import { askClass } from '../ask';
import { changeMembership, type Membership, serverFor, useLive } from './membership';
import { sendOutbox } from './outbox';
import { currentStatus } from './status';
import { sendWorkSoon, syncWork } from './work-sync';

const CLUSTER_MS = 3_000;
const RETRY_MS = 3_000;
/** Trying again won't help soon, and would use up the student's allowance. */
const LASTING: readonly ClassProblem[] = ['too-large', 'quota'];
const LASTING_RETRY_MS = 60_000;
const TAB_KEY = 'quorate.class-tab';

const tab = String(Math.random());
let reported = { text: '', at: 0 };
let sharedCluster = '';
let latest: (StatusAnswer & { readonly member: string }) | null = null;

/** Each kind of data has its own loop, so that a large upload doesn't delay a raised hand. */
export function startReporting(): void {
  const claim = () => browserStorage.write(TAB_KEY, tab);
  claim();
  addEventListener('focus', claim);
  addEventListener('pagehide', () => isReportingTab() && browserStorage.write(TAB_KEY, ''));
  useSession.subscribe(({ activity }, before) => activity === before.activity || sendWorkSoon());
  void repeat('status', REPORT_MS, sendStatus);
  void repeat('results', REPORT_MS, sendOutbox);
  void repeat('cluster', CLUSTER_MS, sendCluster);
  void repeat('work', REPORT_MS, async (member) =>
    latest?.member === member.id ? syncWork(member, latest.work) : undefined,
  );
}

/** Of several tabs, the one that was used last speaks for the student. */
const isReportingTab = () => (browserStorage.read(TAB_KEY) || tab) === tab;

async function repeat(
  kind: keyof ReturnType<typeof useLive.getState>['problems'],
  everyMs: number,
  send: (member: Membership) => Promise<void>,
) {
  for (;;) {
    const { member, invitation } = useLive.getState();
    let problem: ClassProblem | undefined;
    let wait = everyMs;
    try {
      if (member && invitation === null) await send(member);
    } catch (error) {
      if (error instanceof ClassError) problem = error.problem;
      else showError(error);
      wait = problem && !LASTING.includes(problem) ? RETRY_MS : LASTING_RETRY_MS;
    }
    const { problems } = useLive.getState();
    if (problems[kind] !== problem) useLive.setState({ problems: { ...problems, [kind]: problem } });
    await new Promise((resolve) => setTimeout(resolve, wait));
  }
}

async function sendStatus(member: Membership): Promise<void> {
  if (!isReportingTab()) return;
  const status = currentStatus(member);
  const text = JSON.stringify(status, (key, value) => (key === 'age' ? undefined : value));
  if (text === reported.text && Date.now() < reported.at + HEARTBEAT_MS) return;
  const answer = await serverFor(member).report(status);
  reported = { text, at: Date.now() };
  latest = { ...answer, member: member.id };
  if (status.hand && answer.answeredHand === useLive.getState().member?.handSince)
    changeMembership(member, { handSince: undefined });
  await fetchCourse(member, answer.course);
}

export async function fetchCourse(member: Membership, version: number): Promise<void> {
  if (version === member.course) return;
  const files = await serverFor(member).course();
  if (files) await joinSyllabus(JSON.parse(files));
  changeMembership(member, { course: version });
}

async function sendCluster(member: Membership): Promise<void> {
  const { view, actions, history, entering } = useSession.getState();
  const state = `${member.id} ${view.lab?.id} ${actions} ${view.clock.waitingFor} ${history.at(-1)?.time}`;
  const isDown = useLive.getState().problems.status !== undefined;
  if (!view.lab || entering || member.isPaused || isDown || !isReportingTab() || state === sharedCluster) return;
  const recorded = await askClass('record');
  if ('code' in recorded) await serverFor(member).shareCluster(recorded.code);
  sharedCluster = state;
}
