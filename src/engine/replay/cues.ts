import type { Millis } from '../../world/time';
import type { TerminalPort } from '../ports';

/** The activity of a terminal whose program is waiting for keys: a shell prompt, an editor, a password question. */
export const READING = '';

/**
 * What a terminal was doing when the user acted. `activity` is READING, the name of the running program, or null once the shell
 * has ended. `age` is how long the program had been running, or how long a reading terminal had been silent: the user's pause.
 */
export type Cue = readonly [terminal: number, activity: string | null, age: Millis];

interface Watched {
  readonly port: TerminalPort;
  /** The activity in the last cue that was logged. */
  logged?: Cue[1];
}

/** Tracks what the terminals of one simulation are doing. Recording and replay use the same definitions. */
export class TerminalMonitor {
  readonly #terminals = new Map<number, Watched>();
  readonly #lastOutput = new Map<number, Millis>();

  add(terminal: number, port: TerminalPort): void {
    this.#terminals.set(terminal, { port });
  }

  noteOutput(terminal: number, time: Millis): void {
    this.#lastOutput.set(terminal, time);
  }

  activityOf(terminal: number): { readonly activity: Cue[1]; readonly since?: Millis } {
    const port = this.#terminals.get(terminal)?.port;
    const state = port?.state ?? 'closed';
    if (state === 'closed') return { activity: null };
    if (state === 'prompt') return { activity: READING, since: this.#lastOutput.get(terminal) };
    const job = port?.job;
    return { activity: job?.program || 'bash', since: job?.startedAt };
  }

  /** Cues for the terminals that have changed since the last log entry. Typing a line produces none, so logs stay small. */
  changes(lastEntry: Millis, now: Millis): Cue[] {
    return [...this.#terminals].flatMap(([terminal, { logged }]): Cue[] => {
      const { activity, since } = this.activityOf(terminal);
      const hasChanged = activity !== logged || (since !== undefined && since > lastEntry);
      return hasChanged ? [[terminal, activity, now - (since ?? now)]] : [];
    });
  }

  markLogged(cues: readonly Cue[]): void {
    for (const [terminal, activity] of cues) {
      const watched = this.#terminals.get(terminal);
      if (activity === null) this.#terminals.delete(terminal);
      else if (watched) watched.logged = activity;
    }
  }
}
