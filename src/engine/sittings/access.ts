import { SITTING_NOT_COPIED, sittingOf } from '../../lab/format/sitting-key';

interface Admission {
  readonly lab: string;
  state: 'running' | 'stopped' | 'review';
  /** Called once the student has finished. */
  readonly onFinish?: () => void;
  readonly onLeave?: () => void;
}

/** What the class server lets the student do with the open lab. None of it is stored, so a reload locks every sitting. */
export class SittingAccess {
  /** The ids of the exams that open only as sittings. */
  reserved: readonly string[] = [];
  #admission: Admission | undefined;
  readonly #openLab: () => string | null;

  constructor(openLab: () => string | null) {
    this.#openLab = openLab;
  }

  /** The lab is not shown, and takes no keys. */
  get isLocked(): boolean {
    const lab = this.#openLab();
    if (sittingOf(lab)) return this.#state === 'stopped';
    return this.reserved.some((id) => lab === id || lab?.startsWith(`${id}@`));
  }

  get isReleased(): boolean {
    return this.#state === 'review';
  }

  admit(admission: Admission | undefined): void {
    this.#admission?.onLeave?.();
    this.#admission = admission;
  }

  setRunning(isRunning: boolean): void {
    if (this.#admission) this.#admission.state = isRunning ? 'running' : 'stopped';
  }

  noteFinished(): void {
    if (this.#state !== 'running') return;

    this.setRunning(false);
    this.#admission?.onFinish?.();
  }

  get #state(): Admission['state'] {
    return this.#admission?.lab === this.#openLab() ? this.#admission.state : 'stopped';
  }
}

/** A file, link or result would have the paper's seed, and anybody could open that for practice. */
export function refuseSittingCopy(lab: string | null): void {
  if (sittingOf(lab)) throw new Error(SITTING_NOT_COPIED);
}
