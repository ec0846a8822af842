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
const said = document.querySelector('output') as HTMLOutputElement;
const finish = document.querySelector('button') as HTMLButtonElement;
finish.textContent = words.finish;

function say(text: string, isBad = false): void {
  said.textContent = text;
  said.classList.toggle('is-bad', isBad);
}

const fail = (error: Error) => say(words.failed(error.message), true);

async function connect(): Promise<Lms | undefined> {
  const launch = new URLSearchParams(location.search);
  if (isCmi5(launch)) return cmi5Session(launch);
  const api = findScormApi();
  if (api) return scormSession(api);
  say(words.none, true);
}

function frameFor(lms: Lms): LmsFrame {
  let handIn: Parameters<LmsFrame['ready']>[0] = async () => null;
  let { best, code } = lms;
  /** Not yet accepted by the LMS. */
  let isOwed = false;
  let ended = false;
  /** Reports are sent one at a time, in order. */
  let queue = Promise.resolve();
  const inTurn = (send: () => Promise<void>) => {
    queue = queue.then(() => (ended ? undefined : send())).catch(fail);
  };

  const report = async (final: boolean) => {
    if (!lms.counts) return say(words.review);
    const handed = await handIn(final);
    // In these two cases the work is the student's own, and only its replay is in doubt.
    const refused = ['time', 'unverified'].includes(handed?.refused?.reason ?? '') ? null : handed?.refused;
    const isNews = handed && !refused && !isWorse(gradeOf(handed.score), best);
    if (isNews) [best, code, isOwed] = [gradeOf(handed.score), handed.code, true];
    if (best && code && (isOwed || final) && !ended) await lms.report({ grade: best, code }, final);
    isOwed = false;
    if (refused) say(`${words.refused} ${refusalText(refused, language)}`, true);
    else say(words.reported(best?.percent ?? 0, best?.passed ?? false));
  };
  const leave = async () => {
    say(words.working);
    await report(true);
    await lms.end();
    ended = true;
    page.hidden = finish.hidden = true;
    said.append(` ${words.ended}`);
    if (lms.returnTo && /^(https?:|\/)/i.test(lms.returnTo)) location.assign(lms.returnTo);
  };

  finish.onclick = () => inTurn(leave);
  addEventListener('pagehide', () => {
    if (!ended) lms.end().catch(fail);
    ended = true;
  });
  return {
    learner: lms.learner,
    code,
    ready(ask) {
      handIn = ask;
      finish.hidden = false;
    },
    changed: () => inTurn(() => report(false)),
  };
}

const lms = await connect().catch(fail);
if (lms) Object.assign(window, { quorateLms: frameFor(lms) });
page.src = `index.html#${new URLSearchParams({ laburl: 'lab.zip', ...(lms ? { student: lms.learner, lms: '' } : {}) })}`;
