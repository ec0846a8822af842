import { codesIn, piecesOf } from '../../../engine/class/code-text';
import { type Lms, LmsError } from './lms';

/** The run-time API of SCORM 1.2. */
export interface ScormApi {
  LMSInitialize(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
  LMSCommit(empty: ''): unknown;
  LMSGetValue(element: string): unknown;
  LMSSetValue(element: string, value: string): unknown;
  LMSGetLastError(): unknown;
}

const SUSPEND_DATA_MAX = 4096;

/** Searches the enclosing frames, then those around the window that opened them. */
export function findScormApi(): ScormApi | null {
  for (const first of [window, window.top?.opener as Window | null]) {
    for (let frame: Window | null = first; frame; frame = frame.parent === frame ? null : frame.parent) {
      try {
        const { API } = frame as { API?: ScormApi };
        if (API) return API;
      } catch (error) {
        // A frame of another origin.
        if ((error as Error).name !== 'SecurityError') throw error;
      }
    }
  }
  return null;
}

/** Throws LmsError. */
export function scormSession(api: ScormApi): Lms {
  const demand = (what: string, answer: unknown) => {
    if (String(answer) !== 'true') throw new LmsError(`${what}: SCORM error ${api.LMSGetLastError()}`);
  };
  const get = (element: string) => String(api.LMSGetValue(`cmi.${element}`) ?? '');
  const set = (element: string, value: string) => demand(element, api.LMSSetValue(`cmi.${element}`, value));
  const commit = () => demand('LMSCommit', api.LMSCommit(''));

  demand('LMSInitialize', api.LMSInitialize(''));
  const begun = Date.now();
  const [status, raw] = [get('core.lesson_status'), get('core.score.raw')];
  const counts = get('core.credit') !== 'no-credit' && !['browse', 'review'].includes(get('core.lesson_mode'));
  if (counts && status === 'not attempted') set('core.lesson_status', 'incomplete');
  // Set now, because browsers restrict what a closing window can send.
  set('core.exit', 'suspend');

  /** This session's interactions. Each long code overwrites them. */
  let first: number | undefined;
  let used = 0;
  const carry = (code: string) => {
    const fits = code.length <= SUSPEND_DATA_MAX;
    set('suspend_data', fits ? code : '');
    const pieces = fits ? [] : piecesOf(code);
    used = Math.max(used, pieces.length);
    for (let at = 0; at < used; at++) {
      first ??= Number(get('interactions._count'));
      set(`interactions.${first + at}.id`, `result-${at + 1}`);
      set(`interactions.${first + at}.type`, 'fill-in');
      set(`interactions.${first + at}.student_response`, pieces[at] ?? '-');
    }
  };

  return {
    learner: `${get('core.student_name')} ${get('core.student_id')}`.trim(),
    code: codesIn(get('suspend_data'))[0] ?? null,
    best: raw === '' ? null : { percent: Number(raw), passed: status === 'passed' },
    counts,
    returnTo: null,
    async report({ grade, code }) {
      set('core.score.raw', String(grade.percent));
      // An LMS need not have these two.
      api.LMSSetValue('cmi.core.score.min', '0');
      api.LMSSetValue('cmi.core.score.max', '100');
      set('core.lesson_status', grade.passed ? 'passed' : 'incomplete');
      try {
        carry(code);
      } finally {
        commit();
      }
    },
    async end() {
      set('core.session_time', timespan(Date.now() - begun));
      demand('LMSFinish', api.LMSFinish(''));
    },
  };
}

const timespan = (ms: number): string =>
  [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1000) % 60]
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');
