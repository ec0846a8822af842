import '../../shared/downloads/page-setup';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import { isLanguage } from '../../../text/translated';
import { browserStorage } from '../../shared/state/browser-storage';
import { applySettings, useSettings } from '../../shared/state/settings';
import type { LmsFrame } from '../student/lms-link';
import { cmi5Session, isCmi5 } from './cmi5';
import { type Grade, gradeOf, isSettled, isWorse, type Lms, type Receipt } from './lms';
import { lmsMessages } from './messages';
import { findScormApi, scormSession } from './scorm';
import '../../shared/styles/tokens.css';
import '../../shared/styles/page.css';
import './lms-page.css';

/** lms.html, which an LMS launches. It owns the LMS session and shows the student's page in a frame. */

applySettings();
let { language } = useSettings.getState();
let words = lmsMessages[language];
const page = document.querySelector('iframe') as HTMLIFrameElement;
const statusLine = document.querySelector('output') as HTMLOutputElement;
const finishButton = document.querySelector('button') as HTMLButtonElement;

function showStatus(text: string, isError = false): void {
  statusLine.textContent = text;
  statusLine.classList.toggle('is-bad', isError);
}

const fail = (error: Error) => showStatus(words.failed(error.message), true);

async function connect(): Promise<Lms | undefined> {
  const launch = new URLSearchParams(location.search);
  if (isCmi5(launch)) return cmi5Session(launch);
  const api = findScormApi();
  if (api) return scormSession(api);
  showStatus(words.none, true);
}

/** Follows the LMS's language preference, unless this browser has settings of its own. */
function adoptLanguage({ languages }: Lms): void {
  const preferred = languages.map((tag) => tag.trim().slice(0, 2).toLowerCase()).find(isLanguage);
  if (!preferred || browserStorage.read(useSettings.persist.getOptions().name ?? '')) return;
  useSettings.setState({ language: preferred });
  [language, words] = [preferred, lmsMessages[preferred]];
}

function standing(grade: Grade | null, final: boolean): string {
  if (grade?.passed && !isSettled(grade, final)) return words.mayHandIn(grade.percent);
  return words.reported(grade?.percent ?? 0, grade?.passed ?? false);
}

function frameFor(lms: Lms): LmsFrame {
  let handIn: Parameters<LmsFrame['ready']>[0] = async () => null;
  let { best, code } = lms;
  /** Not yet accepted by the LMS. */
  let isUnreported = false;
  let receipt: Receipt = { isResumable: true, isReported: true };
  let ended = false;
  /** Reports are sent one at a time, in order. */
  let queue = Promise.resolve();
  const enqueue = (send: () => Promise<void>) => {
    queue = queue.then(() => (ended ? undefined : send())).catch(fail);
  };

  const report = async (final: boolean, rehearsed = final): Promise<void> => {
    if (!lms.counts) return showStatus(words.review);
    const submission = await handIn(rehearsed);
    // In these two cases the work is the student's own, and only its replay is in doubt.
    const refused = ['time', 'unverified'].includes(submission?.refused?.reason ?? '') ? null : submission?.refused;
    const improves = submission && !refused && !isWorse(gradeOf(submission.score), best);
    if (improves) [best, code, isUnreported] = [gradeOf(submission.score), submission.code, true];
    if (best && code && (isUnreported || final) && !ended) receipt = await lms.report({ grade: best, code }, final);
    isUnreported = false;
    // A rehearsal drops the times of single keys, which make up most of a code.
    if (improves && !receipt.isResumable && !rehearsed) return report(final, true);
    if (refused) showStatus(`${words.refused} ${refusalText(refused, language)}`, true);
    else if (!receipt.isReported) showStatus(`${standing(best, final)} ${words.codeTooLong}`, true);
    else showStatus(standing(best, final));
  };
  const leave = async () => {
    showStatus(words.working);
    await report(true);
    await lms.end();
    ended = true;
    page.hidden = finishButton.hidden = true;
    statusLine.append(` ${words.ended}`);
    if (lms.returnTo && /^(https?:|\/)/i.test(lms.returnTo)) location.assign(lms.returnTo);
  };

  finishButton.onclick = () => enqueue(leave);
  addEventListener('pagehide', () => {
    if (!ended) lms.end().catch(fail);
    ended = true;
  });
  return {
    learner: lms.learner,
    code,
    ready(ask) {
      handIn = ask;
      finishButton.hidden = false;
    },
    changed: () => enqueue(() => report(false)),
  };
}

const lms = await connect().catch(fail);
if (lms) adoptLanguage(lms);
finishButton.textContent = words.finish;
if (lms) Object.assign(window, { quorateLms: frameFor(lms) });
const tools = new URLSearchParams(location.search).get('tools');
page.src = `index.html#${new URLSearchParams({ laburl: 'lab.zip', ...(tools && { tools }), ...(lms ? { student: lms.learner, lms: '' } : {}) })}`;
