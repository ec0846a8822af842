import type { Entries } from '../../classroom/gradebook/entries';
import { historyOf } from '../../classroom/gradebook/kept-labs';
import { limitFor, withOutcome } from '../../classroom/roster/pending';
import type { Submission } from '../../classroom/roster/submissions';
import type { CheckerRequests } from '../../engine/class/checker';
import { orRefused, RefusalError } from '../../engine/class/refusal';
import type { Connection } from '../../engine/rpc';
import { setTimeLimit } from '../shared/downloads/time-limit';
import { remote } from '../shared/state/remote';
import { startWorker } from '../shared/state/worker';

export type ClassLab = NonNullable<Awaited<ReturnType<CheckerRequests['open']>>['lab']>;

/** How a lab's results are graded. */
export interface Grading {
  readonly lab: ClassLab;
  readonly seconds: number;
  readonly regrade: boolean;
  /** A fingerprint of the lab's history in the class. Absent in tables of earlier releases. */
  readonly history?: string;
}

/** A worker that handles one request at a time. It is replaced when it times out or fails. */
export class Checker {
  #worker: Connection<CheckerRequests> | null = null;
  #cancelLimit = () => {};

  /** Rejects with RefusalError. */
  ask<Name extends keyof CheckerRequests>(seconds: number, name: Name, ...params: Parameters<CheckerRequests[Name]>) {
    this.#worker ??= remote(startWorker('checker'));
    const call = this.#worker.calls[name] as (...params: unknown[]) => Promise<unknown>;
    this.#startLimit(seconds);

    return call(...params)
      .catch((error: Error) => {
        if (error instanceof RefusalError) throw error;

        const refusal = new RefusalError('crash', error.message);
        this.end(refusal);
        throw refusal;
      })
      .finally(() => this.#cancelLimit()) as ReturnType<CheckerRequests[Name]>;
  }

  #startLimit(seconds: number): void {
    this.#cancelLimit();
    this.#cancelLimit = setTimeLimit(() => this.end(new RefusalError('time', `${seconds} s`)), seconds * 1000);
  }

  async grade(submission: Submission, { lab, seconds, regrade }: Grading, entries: Entries): Promise<Submission> {
    const limit = limitFor(submission, seconds);
    // Read the name first, so that a run that times out still shows whose it is.
    const labelled = await orRefused(() => this.ask(limit, 'label', submission.text));
    const history = await historyOf(entries, lab.id);
    const onPartReplayed = () => this.#startLimit(limit);
    const checked =
      'refused' in labelled
        ? {}
        : await orRefused(() => this.ask(limit, 'check', lab.files, submission.text, regrade, history, onPartReplayed));
    const outcome: Partial<Submission> = { ...labelled, ...checked };
    if (!outcome.label || outcome.refused?.reason !== 'crash') return withOutcome(submission, outcome, limit);

    // The crash has ended the worker, so a new one reads the claim. If that fails too, the first failure is the one to show.
    const claim = await orRefused(() => this.ask(limit, 'claim', lab.files, submission.text, history));
    return withOutcome(submission, { ...claim, ...outcome }, limit);
  }

  end(why = new RefusalError('time')): void {
    this.#worker?.end(why);
    this.#worker = null;
  }
}

const ASK_ONCE_SECONDS = 60;

/** Sends one request to a temporary worker. Rejects with RefusalError. */
export function askOnce<Name extends keyof CheckerRequests>(name: Name, ...params: Parameters<CheckerRequests[Name]>) {
  const checker = new Checker();
  return checker.ask(ASK_ONCE_SECONDS, name, ...params).finally(() => checker.end()) as ReturnType<
    CheckerRequests[Name]
  >;
}
