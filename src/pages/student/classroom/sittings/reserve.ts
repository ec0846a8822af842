import { ClassError, HEARTBEAT_MS } from '../../../../classroom/live/protocol';
import { showError } from '../../../shared/state/actions';
import { browserStorage } from '../../../shared/state/browser-storage';
import { isOnClassServer } from '../../../shared/state/class-server';
import { isInstructorBrowser } from '../../../shared/state/instructor-browser';
import { serverFor, useLive } from '../live/membership';
import { askSitting } from './ask';
import { isLocalAttempt } from './exams';
import { watchRemains } from './remains';

/** The server's last answer is stored, so that going offline unlocks nothing. */
const KEY = 'quorate.reserved-exams';

let whileSignedOut: readonly string[] = [];
let reserved: readonly string[] = [];
let isStarted = false;

/** From now on, the engine locks the class's exams however they were opened: by a link, a file or a command. Their sittings leave nothing behind. */
export function reserveExams(): void {
  if (isStarted) return;

  isStarted = true;
  if (isOnClassServer()) followServer();
  useLive.subscribe(updateEngine);
  updateEngine();
  watchRemains();
}

function followServer(): void {
  const refresh = () => void askServer().then(updateEngine, showError);
  whileSignedOut = JSON.parse(browserStorage.read(KEY) || '[]');
  refresh();

  // A member hears of changes with each report, so a full class adds no requests.
  useLive.subscribe((live, before) => live.member?.exams !== before.member?.exams && refresh());
  setInterval(() => {
    const { member, problems } = useLive.getState();
    if (!member || problems.status === 'credential') refresh();
  }, HEARTBEAT_MS);
}

async function askServer(): Promise<void> {
  try {
    whileSignedOut = await serverFor({ code: '' }).reservedExams();
    browserStorage.write(KEY, JSON.stringify(whileSignedOut));
  } catch (error) {
    if (!(error instanceof ClassError)) throw error;
  }
}

function examsToReserve(): readonly string[] {
  const { member } = useLive.getState();
  // The instructor tries the paper, and opens copies of the students' clusters.
  if (!member && isInstructorBrowser()) return [];

  const own = member?.exams ?? [];
  const unlisted = whileSignedOut.filter((lab) => !own.some((exam) => exam.lab === lab));
  return [...unlisted, ...own.flatMap((exam) => (exam.areReviewsReleased || isLocalAttempt(exam) ? [] : exam.lab))];
}

function updateEngine(): void {
  const exams = examsToReserve();
  if (exams.join() === reserved.join()) return;

  reserved = exams;
  askSitting('reserve', exams).catch(showError);
}
