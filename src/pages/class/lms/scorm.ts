import { codesIn, piecesOf } from '../../../engine/class/code-text';
import type { DeliveryCheck } from './delivery';
import { isSettled, type Lms, LmsError, type Report } from './lms';

/** The run-time API of SCORM 1.2. */
export interface ScormApi {
  LMSInitialize(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
  LMSCommit(empty: ''): unknown;
  LMSGetValue(element: string): unknown;
  LMSSetValue(element: string, value: string): unknown;
  LMSGetLastError(): unknown;
}

/** The bookmark of work that is complete. Until that is handed in, the status doesn't say so. */
const COMPLETE = 'complete';

type ScormHost = typeof window & { readonly API: ScormApi };

/** Searches the enclosing frames, then those around the window that opened them. */
export function findScormHost(): ScormHost | null {
  for (const first of [window, window.top?.opener as Window | null]) {
    for (let frame: Window | null = first; frame; frame = frame.parent === frame ? null : frame.parent) {
      try {
        if ((frame as { API?: ScormApi }).API) return frame as ScormHost;
      } catch (error) {
        // A frame of another origin.
        if ((error as Error).name !== 'SecurityError') throw error;
      }
    }
  }
  return null;
}

/** Throws LmsError. */
export function scormSession(api: ScormApi, deliver: DeliveryCheck): Lms {
  const demand = (what: string, answer: unknown) => {
    if (String(answer) !== 'true') throw new LmsError(`${what}: SCORM error ${api.LMSGetLastError()}`);
  };
  const get = (element: string) => String(api.LMSGetValue(`cmi.${element}`) ?? '');
  const set = (element: string, value: string) => demand(element, api.LMSSetValue(`cmi.${element}`, value));
  const commit = () => demand('LMSCommit', api.LMSCommit(''));

  demand('LMSInitialize', api.LMSInitialize(''));
  const begun = Date.now();
  const [status, raw] = [get('core.lesson_status'), get('core.score.raw')];
  const wasComplete = status === 'passed' || get('core.lesson_location') === COMPLETE;
  const counts = get('core.credit') !== 'no-credit' && !['browse', 'review'].includes(get('core.lesson_mode'));
  if (counts && status === 'not attempted') set('core.lesson_status', 'incomplete');
  // Set now, because browsers restrict what a closing window can send.
  set('core.exit', 'suspend');

  const offer = (element: string, value: string) => String(api.LMSSetValue(`cmi.${element}`, value)) === 'true';

  /** The standard promises 4,096 characters, and Moodle takes 64,000. An LMS may refuse more, or cut it off silently. */
  const suspend = (code: string) => {
    const earlier = get('suspend_data').trim();
    if (offer('suspend_data', code) && get('suspend_data') === code) return true;
    offer('suspend_data', earlier);
    return false;
  };

  /** This session's interactions, which each code overwrites. Moodle's report has them and no `suspend_data`, but they are optional. */
  let first: number | undefined;
  let used = 0;
  const record = (code: string) => {
    first ??= Number(get('interactions._count'));
    const pieces = piecesOf(code);
    used = Math.max(used, pieces.length);
    for (let at = 0; at < used; at++) {
      const interaction = `interactions.${first + at}`;
      if (!offer(`${interaction}.id`, `result-${at + 1}`)) return false;
      offer(`${interaction}.type`, 'fill-in');
      if (!offer(`${interaction}.student_response`, pieces[at] ?? '-')) return false;
    }
    return true;
  };

  /**
   * Moodle sends only the values that differ from the last commit, even if that one was lost. So other values are committed just
   * before the real ones. Should only these arrive, they overstate nothing and still resume the work.
   */
  const commitOtherValues = (percent: number, next: string) => {
    offer('core.score.raw', percent > 0 ? (percent - 0.01).toFixed(2) : '');
    if (next !== 'incomplete' && next !== status) offer('core.lesson_status', 'incomplete');
    offer('core.exit', '');
    offer('core.lesson_location', '');
    offer('suspend_data', `${get('suspend_data').trim()} `);
    for (let at = 0; first !== undefined && at < used; at++) {
      offer(`interactions.${first + at}.id`, `part-${at + 1}`);
      offer(`interactions.${first + at}.student_response`, '-');
    }
    api.LMSCommit('');
    offer('core.exit', 'suspend');
  };
  let isConfirmed = true;

  return {
    learner: `${get('core.student_name')} ${get('core.student_id')}`.trim(),
    code: codesIn(get('suspend_data'))[0] ?? null,
    latest: codesIn(get('suspend_data'))[1],
    best: raw === '' ? null : { percent: Number(raw), passed: wasComplete },
    counts,
    returnTo: null,
    languages: [],
    async report(report, final) {
      const { grade, code, latest } = report;
      const next = statusOf(report, final, get('core.lesson_status'));
      if (final || !isConfirmed) commitOtherValues(grade.percent, next);
      isConfirmed = false;

      set('core.score.raw', String(grade.percent));
      // An LMS need not have these two.
      offer('core.score.min', '0');
      offer('core.score.max', '100');
      set('core.lesson_status', next);
      offer('core.lesson_location', grade.passed ? COMPLETE : '');
      const isResumable = suspend(latest ? `${code} ${latest}` : code);
      const isReported = record(code) || isResumable;

      const delivery = await deliver(commit);
      if (delivery === 'failed') throw new LmsError('LMSCommit: no answer');
      isConfirmed = delivery === 'confirmed';
      return { isResumable, isReported, isConfirmed };
    },
    async end() {
      set('core.session_time', timespan(Date.now() - begun));
      demand('LMSFinish', api.LMSFinish(''));
    },
  };
}

/** Beginning an exam again doesn't take a failure back, or an LMS's limit on attempts would never apply. */
function statusOf({ grade, exam }: Report, final: boolean, before: string): string {
  if (exam === 'finished') return grade.passed ? 'passed' : 'failed';
  if (grade.passed) return isSettled(grade, final) || before === 'passed' ? 'passed' : 'incomplete';
  return exam && before === 'failed' ? 'failed' : 'incomplete';
}

const timespan = (ms: number): string =>
  [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1000) % 60]
    .map((part) => String(Math.floor(part)).padStart(2, '0'))
    .join(':');
