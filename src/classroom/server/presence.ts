import type { LiveStudent, Status } from '../live/protocol';

/** What students are doing now. It stays in memory, since their pages repeat it every few seconds. */
export class Presence {
  readonly #reports = new Map<string, { readonly status: Status; readonly at: number }>();
  readonly #answeredHands = new Map<string, number>();

  /** Returns the raised hand that the instructor answered last. */
  report(student: string, status: Status): number | undefined {
    this.#reports.set(student, { status, at: Date.now() });
    return this.#answeredHands.get(student);
  }

  lowerHand(student: string): void {
    const hand = this.#reports.get(student)?.status.hand;
    if (hand) this.#answeredHands.set(student, hand.id);
  }

  of(student: string): Pick<LiveStudent, 'status' | 'silence'> {
    const report = this.#reports.get(student);
    if (!report) return {};
    const { status, at } = report;
    const isAnswered = status.hand?.id === this.#answeredHands.get(student);
    return { status: isAnswered ? { ...status, hand: undefined } : status, silence: Date.now() - at };
  }
}
