import { applySettings, useSettings } from '../../student/state/settings';
import type { LmsFrame } from '../student/lms-link';
import { refusalText } from '../student/refusal-messages';
import { cmi5Session, isCmi5 } from './cmi5';
import { gradeOf, isWorse, type Lms } from './lms';
import { findScormApi, scormSession } from './scorm';
import '../../shared/styles/tokens.css';
import '../../shared/styles/page.css';
import './frame.css';

/** lms.html, which an LMS launches: it holds the session, and the student's page in a frame. */

const en = {
  finish: 'Hand in and leave',
  none: 'No LMS was found: nothing is reported. Launch the lab from its course.',
  review: 'The lab was opened for review: nothing is reported.',
  working: 'Handing in…',
  reported: (percent: number, passed: boolean) =>
    `The LMS has ${percent} %, ${passed ? 'complete' : 'not complete yet'}.`,
  refused: 'Not reported.',
  failed: (why: string) =>
    `The LMS didn’t take it (${why}). Your work is kept in this browser: try again, or launch the lab anew from its course.`,
  ended: 'You may close this window.',
};

const ko: typeof en = {
  finish: '제출하고 나가기',
  none: 'LMS를 찾지 못해 아무것도 보고하지 않습니다. 강좌에서 랩을 여십시오.',
  review: '복습용으로 열었으므로 아무것도 보고하지 않습니다.',
  working: '제출하고 있습니다…',
  reported: (percent, passed) => `LMS에 ${percent}%, ${passed ? '완료' : '미완료'}로 기록되었습니다.`,
  refused: '보고하지 않았습니다.',
  failed: (why) =>
    `LMS가 받지 않았습니다(${why}). 작업은 이 브라우저에 남아 있습니다. 다시 시도하거나 강좌에서 랩을 다시 여십시오.`,
  ended: '이 창을 닫아도 됩니다.',
};

applySettings();
const { language } = useSettings.getState();
const words = { ko, en }[language];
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
  /** The LMS hasn't taken these yet. */
  let isOwed = false;
  let ended = false;
  /** Statements have an order. */
  let queue = Promise.resolve();
  const inTurn = (deed: () => Promise<void>) => {
    queue = queue.then(() => (ended ? undefined : deed())).catch(fail);
  };

  const report = async (final: boolean) => {
    if (!lms.counts) return say(words.review);
    const handed = await handIn(final);
    const refused = handed?.refused?.reason === 'time' ? null : handed?.refused;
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
