import { deepEqual } from 'fast-equals';
import type { SittingWork } from '../../../../classroom/sittings/protocol';
import type { SittingSender } from '../../../../classroom/sittings/sender';
import { sittingKey } from '../../../../lab/format/sitting-key';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { noteNoRunningExam, noteRunningExam } from '../../../shared/state/running-exam';
import { askSitting } from './ask';
import { type OpenSitting, useSitting } from './state';

/** Passes the engine's input to a sitting's sender, and locks the engine whenever the sitting isn't running here. */
export class SittingConnection {
  readonly lab: string;
  readonly #sender: SittingSender;
  readonly #stopListening: () => void;
  /** After the end, closing terminals would look like late work. These entries wait in case the sitting is reopened. */
  readonly #waiting: unknown[] = [];
  #isFinished = false;
  #isEngineRunning = true;
  #isStorageFailing = false;

  constructor(sender: SittingSender) {
    this.lab = sittingKey(sender.sitting.lab, sender.sitting.id);
    this.#sender = sender;
    this.#stopListening = engine().listen((notice) => {
      if (notice.kind !== 'sitting.input' || notice.lab !== this.lab) return;

      this.#waiting.push(...notice.entries);
      this.#isFinished ||= notice.isFinal;
      this.update();
    });
  }

  get phase(): OpenSitting['phase'] {
    const { isSuperseded, timeLeft } = this.#sender;
    if (isSuperseded) return 'superseded';
    if (this.#isFinished) return 'finished';
    return timeLeft > 0 ? 'running' : 'over';
  }

  get work(): SittingWork {
    return this.#sender.work;
  }

  /** Call it every `SEND_MS`. It doesn't wait for the server, because the countdown must go on in an outage. */
  update(): void {
    const sender = this.#sender;
    if (sender.timeLeft > 0 && !sender.isSuperseded)
      sender.add(this.#waiting.splice(0), this.#isFinished).catch(() => {
        this.#isStorageFailing = true;
      });
    if (sender.sitting.end?.by !== 'student' || !sender.isConfirmed) sender.tick().catch(showError);

    const isRunning = this.phase === 'running';
    if (isRunning !== this.#isEngineRunning) askSitting('setRunning', isRunning).catch(showError);
    this.#isEngineRunning = isRunning;

    this.#show();
  }

  close(): void {
    this.#stopListening();
    useSitting.setState({ open: undefined });
  }

  #show(): void {
    const { sitting, timeLeft, isConfirmed, problem } = this.#sender;
    const open: OpenSitting = {
      sitting,
      phase: this.phase,
      secondsLeft: Math.ceil(timeLeft / 1000),
      isSent: isConfirmed,
      problem,
      isStorageFailing: this.#isStorageFailing,
    };
    if (deepEqual(open, useSitting.getState().open)) return;

    useSitting.setState({ open });
    if (timeLeft > 0) noteRunningExam(sitting.lab, timeLeft);
    else noteNoRunningExam();
  }
}
