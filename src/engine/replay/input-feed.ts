import type { TerminalState } from '../ports';
import type { Moment } from './input-log';
import { type JournalEntry, journalBetween } from './journal';

interface Subscriber {
  readonly lab: string;
  readonly listener: (entries: JournalEntry[]) => void;
  known: Moment | null;
  terminals?: string;
}

/** A window that changes its size is not the student's input. The new size is reported with the next action. */
const hasOnlyResized = (known: Moment, { branch, entries }: Moment): boolean =>
  known.branch === branch &&
  known.entries <= entries &&
  branch.entries.slice(known.entries, entries).every(({ deed }) => deed.kind === 'size');

/** Reports the input of a lab as journal entries: after each action, and when a command has ended. */
export class InputFeed {
  readonly #subscribers = new Set<Subscriber>();

  /** `known` is the log that the listener already has. Returns a function that ends the subscription. */
  subscribe(lab: string, known: Moment | null, listener: Subscriber['listener']): () => void {
    const subscriber = { lab, known, listener };
    this.#subscribers.add(subscriber);
    return () => void this.#subscribers.delete(subscriber);
  }

  /** Only valid between two turns. */
  publish(lab: string | null, moment: Moment, states: readonly TerminalState[]): void {
    const terminals = states.join();

    for (const subscriber of this.#subscribers) {
      const { known } = subscriber;
      const hasSameInput = known !== null && hasOnlyResized(known, moment);
      if (subscriber.lab !== lab || (hasSameInput && subscriber.terminals === terminals)) continue;

      const entries = journalBetween(known, moment);
      subscriber.known = moment;
      subscriber.terminals = terminals;
      if (entries.length > 0) subscriber.listener(entries);
    }
  }
}
