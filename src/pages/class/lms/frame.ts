import '../../shared/downloads/page-setup';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import { isLanguage } from '../../../text/translated';
import { browserStorage } from '../../shared/state/browser-storage';
import { applySettings, useSettings } from '../../shared/state/settings';
import type { LmsFrame, LmsPage } from '../../student/classroom/lms-link';
import { cmi5Session, isCmi5 } from './cmi5';
import { deliveryCheckFor } from './delivery';
import { type Lms, LmsError } from './lms';
import { lmsMessages } from './messages';
import { Reporter, type Standing } from './reporter';
import { findScormHost, scormSession } from './scorm';
import { type Status, statusOf } from './status';
import '../../shared/styles/tokens.css';
import '../../shared/styles/page.css';
import './lms-page.css';

/** lms.html, which an LMS launches. It owns the LMS session and shows the student's page in a frame. */

const RETRY_MS = 10_000;

applySettings();
let { language } = useSettings.getState();
let words = lmsMessages[language];
const page = document.querySelector('iframe') as HTMLIFrameElement;
const statusLine = document.querySelector('output') as HTMLOutputElement;
const offer = document.querySelector('aside') as HTMLElement;

function showButton(name: 'finish' | 'fullScreen' | 'takeOver' | 'keep', press: () => void): HTMLButtonElement {
  const button = document.querySelector(`button[name="${name}"]`) as HTMLButtonElement;
  return Object.assign(button, { textContent: words[name], onclick: press, hidden: false });
}

let status: Status = { text: '', isError: false };
let isLabOpen = true;

function showStatus(text: string, isError = false): void {
  status = { text, isError };
  statusLine.textContent = isLabOpen ? text : `${words.otherLab} ${text}`;
  statusLine.classList.toggle('is-bad', isError || !isLabOpen);
}

const fail = (error: Error) => showStatus(words.failed(error.message), true);

async function connect(): Promise<Lms | undefined> {
  const launch = new URLSearchParams(location.search);
  if (isCmi5(launch)) return cmi5Session(launch);
  const host = findScormHost();
  if (host) return scormSession(host.API, deliveryCheckFor(host));
  showStatus(words.none, true);
}

/** Follows the LMS's language preference, unless this browser has settings of its own. */
function adoptLanguage({ languages }: Lms): void {
  const preferred = languages.map((tag) => tag.trim().slice(0, 2).toLowerCase()).find(isLanguage);
  if (!preferred || browserStorage.read(useSettings.persist.getOptions().name ?? '')) return;
  useSettings.setState({ language: preferred });
  [language, words] = [preferred, lmsMessages[preferred]];
}

function offerFullScreen(): void {
  const button = showButton(
    'fullScreen',
    () => void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen()),
  );
  document.addEventListener('fullscreenchange', () => {
    button.textContent = document.fullscreenElement ? words.exitFullScreen : words.fullScreen;
  });
}

function showStanding(standing: Standing, final: boolean): void {
  const { text, isError } = statusOf(standing, final, language);
  showStatus(text, isError);
}

/** Asks whether to open the work that the LMS has. */
function offerOtherWork(takeOver: NonNullable<LmsPage['takeOver']>, reporter: Reporter): void {
  const question = offer.querySelector('p') as HTMLElement;
  const setOpen = (isOpen: boolean) => {
    offer.hidden = !isOpen;
    reporter.hasOtherWork = isOpen;
  };
  question.textContent = words.otherWork;
  showButton('keep', () => setOpen(false));
  const button = showButton('takeOver', async () => {
    button.disabled = true;
    const refused = await takeOver().catch((error: Error) => ({ reason: 'crash', about: error.message }) as const);
    button.disabled = false;
    if (refused) question.textContent = refusalText(refused, language);
    else setOpen(false);
  });
  setOpen(true);
}

function showEnd({ returnTo }: Lms): void {
  for (const element of [page, offer, ...document.querySelectorAll('button')]) element.hidden = true;
  statusLine.append(` ${words.ended}`);
  if (document.fullscreenElement) void document.exitFullscreen();
  if (returnTo && /^(https?:|\/)/i.test(returnTo)) location.assign(returnTo);
}

function frameFor(lms: Lms): LmsFrame {
  const reporter = new Reporter(lms);
  let lab: LmsPage | undefined;
  let retry: ReturnType<typeof setTimeout> | undefined;

  /** Reports are sent one at a time, in order. */
  let queue = Promise.resolve();
  const enqueue = (send: () => Promise<void>) => {
    queue = queue
      .then(() => {
        clearTimeout(retry);
        return reporter.isEnded ? undefined : send();
      })
      .catch((error: Error) => {
        fail(error);
        if (error instanceof LmsError) retry = setTimeout(resend, RETRY_MS);
      });
  };
  const resend = () => {
    if (lab && lms.counts) enqueue(async () => showStanding(await reporter.send(false), false));
  };
  const report = async (final: boolean) => {
    if (!lms.counts) showStatus(words.review);
    else if (lab) showStanding(await reporter.report(lab, final), final);
  };
  const leave = async () => {
    showStatus(words.working);
    await report(true);
    await reporter.end();
    showEnd(lms);
  };

  addEventListener('online', resend);
  // A report from a hidden tab can't be confirmed.
  document.addEventListener('visibilitychange', () => document.hidden || resend());
  addEventListener('pagehide', () => void reporter.end().catch(fail));
  return {
    learner: lms.learner,
    code: lms.latest ?? lms.code,
    ready(opened) {
      lab = opened;
      showButton('finish', () => enqueue(leave));
      if (lab.takeOver) offerOtherWork(lab.takeOver, reporter);
    },
    changed: () => enqueue(() => report(false)),
    setLabOpen(isOpen) {
      isLabOpen = isOpen;
      showStatus(status.text, status.isError);
    },
  };
}

const lms = await connect().catch(fail);
if (lms) adoptLanguage(lms);
if (document.fullscreenEnabled) offerFullScreen();
if (lms) Object.assign(window, { quorateLms: frameFor(lms) });
const tools = new URLSearchParams(location.search).get('tools');
page.src = `index.html#${new URLSearchParams({ laburl: 'lab.zip', ...(tools && { tools }), ...(lms ? { student: lms.learner, lms: '' } : {}) })}`;
