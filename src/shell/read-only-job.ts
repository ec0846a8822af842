import { ProcessEndedError } from './process';

/** What a job needs of its processes. */
interface Member {
  signal(name: 'INT'): void;
  terminate(status: number): void;
  readonly atEnd: (() => void)[];
}

const INTERRUPTED = 130;

/** Processes that the user didn't start, and that may therefore only look. Whatever they start belongs to the job too. */
export class ReadOnlyJob {
  /** It has tried to change something. */
  wasRefused = false;
  readonly #members = new Set<Member>();

  add(member: Member): void {
    this.#members.add(member);
    member.atEnd.push(() => this.#members.delete(member));
  }

  /** Ends the process that is about to change something. The others get Ctrl+C, so that they restore the screen. */
  refuse(offender: Member): never {
    this.wasRefused = true;
    offender.terminate(INTERRUPTED);
    for (const member of [...this.#members]) member.signal('INT');
    throw new ProcessEndedError(INTERRUPTED);
  }
}
