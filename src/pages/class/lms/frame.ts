import '../../shared/downloads/page-setup';
import { applySettings, useSettings } from '../../shared/state/settings';
import type { LmsFrame } from '../student/lms-link';
import { refusalText } from '../student/refusal-messages';
import { cmi5Session, isCmi5 } from './cmi5';
import { gradeOf, isWorse, type Lms } from './lms';
import { lmsMessages } from './messages';
import { findScormApi, scormSession } from './scorm';
import '../../shared/styles/tokens.css';
import '../../shared/styles/page.css';
import './frame.css';

/** lms.html, which an LMS launches. It owns the LMS session and shows the student's page in a frame. */

applySettings();
const { language } = useSettings.getState();
const words = lmsMessages[language];
const page = document.querySelector('iframe') as HTMLIFrameElement;
const statusLine = document.querySelector('output') as HTMLOutputElement;
const finishButton = document.querySelector('button') as HTMLButtonElement;
finishButton.textContent = words.finish;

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

function frameFor(lms: Lms): LmsFrame {
  let handIn: Parameters<LmsFrame['ready']>[0] = async () => null;
  let { best, code } = lms;
  /** Not yet accepted by the LMS. */
  let isUnreported = false;
  let ended = false;
  /** Reports are sent one at a time, in order. */
  let queue = Promise.resolve();
  const enqueue = (send: () => Promise<void>) => {
    queue = queue.then(() => (ended ? undefined : send())).catch(fail);
  };

  const report = async (final: boolean) => {
    if (!lms.counts) return showStatus(words.review);
    const submission = await handIn(final);
    // In these two cases the work is the student's own, and only its replay is in doubt.
    const refused = ['time', 'unverified'].includes(submission?.refused?.reason ?? '') ? null : submission?.refused;
    const improves = submission && !refused && !isWorse(gradeOf(submission.score), best);
    if (improves) [best, code, isUnreported] = [gradeOf(submission.score), submission.code, true];
    if (best && code && (isUnreported || final) && !ended) await lms.report({ grade: best, code }, final);
    isUnreported = false;
    if (refused) showStatus(`${words.refused} ${refusalText(refused, language)}`, true);
    else showStatus(words.reported(best?.percent ?? 0, best?.passed ?? false));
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
if (lms) Object.assign(window, { quorateLms: frameFor(lms) });
page.src = `index.html#${new URLSearchParams({ laburl: 'lab.zip', ...(lms ? { student: lms.learner, lms: '' } : {}) })}`;
