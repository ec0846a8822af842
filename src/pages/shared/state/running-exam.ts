import { create } from 'zustand';
import { browserStorage } from './browser-storage';

/** `END LAB`, with the end by this computer's clock. Signing out doesn't remove it, and a server that is gone can't leave it for ever. */
const KEY = 'quorate.running-exam';
/** The end is worked out again and again, and is rewritten only if it has moved by more than this. */
const DRIFT_MS = 5_000;
const RECHECK_MS = 1_000;

/** The exam that a student is sitting, as every tab of this browser knows it. Practice and solutions are closed meanwhile. */
export const useRunningExam = create<string | null>()(() => null);

let recheck: ReturnType<typeof setTimeout> | undefined;

function stored(): { lab: string | null; endsAt: number } {
  const [end, lab = null] = browserStorage.read(KEY)?.split(' ') ?? [];
  return { lab, endsAt: Number(end) };
}

function show(exam = stored()): void {
  const isRunning = exam.endsAt > Date.now();
  useRunningExam.setState(isRunning ? exam.lab : null, true);

  clearTimeout(recheck);
  if (isRunning) recheck = setTimeout(() => show(exam), RECHECK_MS);
}

export function noteRunningExam(lab: string, msLeft: number): void {
  const known = stored();
  const endsAt = Date.now() + msLeft;

  if (known.lab !== lab || !(Math.abs(known.endsAt - endsAt) <= DRIFT_MS))
    browserStorage.write(KEY, `${endsAt} ${lab}`);
  show({ lab, endsAt });
}

export function noteNoRunningExam(): void {
  browserStorage.remove(KEY);
  show();
}

show();
globalThis.addEventListener?.('storage', ({ key }) => key === KEY && show());
