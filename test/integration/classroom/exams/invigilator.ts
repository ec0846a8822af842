import { expect } from 'vitest';
import type { ExamChange } from '../../../../src/classroom/sittings/changes';
import type { Input, InputReceipt, SittingWork } from '../../../../src/classroom/sittings/protocol';
import { defined } from '../defined';
import type { UnreliableClass } from '../unreliable-class';
import { EXAM_MINUTES, MINUTE } from './exam-class';

export const SITTINGS_ALLOWED = 2;

/** One page's input, with what it inherited. */
interface Script {
  readonly branch: string;
  readonly entries: unknown[];
  readonly inherited: number;
  /** Pages that were reloaded offline share it with the page that was opened. */
  readonly opening: number;
  inTime: number;
  isFinishedLate?: boolean;
}

interface Seat {
  readonly student: string;
  readonly number: number;
  readonly scripts: Script[];
  deadline: number;
  isStopped: boolean;
  chosen?: unknown[];
}

/** Watches the requests that reach the server, and works out from the manual's rules what each sitting must be. */
export class Invigilator {
  readonly seats = new Map<string, Seat>();
  readonly changes = new Map<string, ExamChange['action']>();
  readonly #network: UnreliableClass;
  /** A failed assertion here would reach the page as a network error. */
  readonly #checks: (() => void)[] = [];

  constructor(network: UnreliableClass) {
    this.#network = network;
    network.onServed = async (request, response) => {
      if (request.method !== 'POST') return;

      const code = defined(request.headers.get('authorization')?.replace('Bearer ', ''));
      const body = await request.json();
      const answer = await response.json();
      if (request.url.endsWith('/changes')) this.#noteChange(body);
      if (request.url.endsWith('/input')) this.#noteInput(body, answer);
      if (request.url.endsWith('/sittings'))
        this.#noteOpening(defined(network.store.memberWith(code)).id, body.branch, answer);
    };
  }

  check(): void {
    for (const check of this.#checks.splice(0)) check();
  }

  timeLeft({ isStopped, deadline }: Seat): number {
    return isStopped ? 0 : Math.max(0, deadline - this.#network.now);
  }

  counted(seat: Seat): unknown[] {
    const script = leading(seat);
    return seat.chosen ?? script?.entries.slice(0, script.inTime) ?? [];
  }

  #expect(what: string, actual: unknown, expected: unknown): void {
    this.#checks.push(() => expect(actual, what).toEqual(expected));
  }

  #seatsOf(student?: string): Seat[] {
    return [...this.seats.values()].filter((seat) => !student || seat.student === student);
  }

  #noteOpening(student: string, branch: string, { sitting, entries }: SittingWork): void {
    const seat = this.seats.get(sitting.id) ?? this.#newSeat(student);
    this.seats.set(sitting.id, seat);
    this.#expect('a paper is given out in time', this.timeLeft(seat) > 0, true);
    if (seat.scripts.some((script) => script.branch === branch)) return;

    this.#expect('a new page gets the work that counts', entries, this.counted(seat));
    seat.scripts.push({
      branch,
      entries: [...entries],
      inherited: entries.length,
      inTime: 0,
      opening: seat.scripts.length,
    });
  }

  #newSeat(student: string): Seat {
    const earlier = this.#seatsOf(student);
    const number = earlier.length + 1;
    let isAllowed = number <= SITTINGS_ALLOWED;
    let minutes = EXAM_MINUTES;
    for (const action of this.changes.values()) {
      if (action.kind === 'collect' && !action.student) isAllowed = false;
      if (action.kind === 'allow-sitting' && action.student === student && action.number === number) isAllowed = true;
      if (action.kind === 'extra-time' && (action.student ?? student) === student) minutes += action.minutes;
    }

    this.#expect('a new sitting is allowed', isAllowed && !earlier.some((seat) => this.timeLeft(seat)), true);
    return { student, number, scripts: [], deadline: this.#network.now + minutes * MINUTE, isStopped: false };
  }

  #noteInput({ branch, origin, from, entries, isFinal }: Input, receipt: InputReceipt): void {
    const seat = defined(this.seats.get(receipt.sitting.id));
    if (origin && !seat.scripts.some((each) => each.branch === branch)) {
      const { entries: earlier, opening } = scriptOf(seat, origin.parent);
      seat.scripts.push({
        branch,
        entries: earlier.slice(0, origin.inherited),
        inherited: origin.inherited,
        opening,
        inTime: 0,
      });
    }

    const script = scriptOf(seat, branch);
    if (from <= script.entries.length) {
      script.entries.splice(from, entries.length, ...entries);
      if (this.timeLeft(seat) > 0) {
        script.inTime = script.entries.length;
        seat.isStopped = isFinal === true && !receipt.isSuperseded;
      } else script.isFinishedLate ||= isFinal;
    }
    this.#expect('the acknowledgement', receipt.received, script.entries.length);
  }

  #noteChange({ id, action }: ExamChange): void {
    if (this.changes.has(id)) return;
    this.changes.set(id, action);

    const { now } = this.#network;
    for (const seat of this.#seatsOf('student' in action ? action.student : undefined)) {
      if ('number' in action && action.number !== seat.number) continue;

      if (action.kind === 'collect' && (!action.student || this.timeLeft(seat) > 0)) seat.isStopped = true;
      if (action.kind === 'count') seat.chosen = scriptOf(seat, action.branch).entries.slice(0, action.length);
      if (action.kind === 'reopen') runUntil(seat, now + action.minutes * MINUTE);
      if (action.kind === 'extra-time' && !seat.isStopped && seat === this.#seatsOf(seat.student).at(-1)) {
        const deadline = seat.deadline + action.minutes * MINUTE;
        if (deadline > now) runUntil(seat, deadline);
      }
    }
  }
}

const scriptOf = ({ scripts }: Seat, branch: string) => defined(scripts.find((script) => script.branch === branch));

const leading = ({ scripts }: Seat) =>
  scripts.toSorted((a, b) => a.opening - b.opening).findLast(({ inTime, inherited }) => inTime > inherited);

function runUntil(seat: Seat, deadline: number): void {
  for (const script of seat.scripts) script.inTime = script.entries.length;

  const isStopped = (leading(seat) ?? seat.scripts[0])?.isFinishedLate === true;
  Object.assign(seat, { deadline, isStopped, chosen: undefined });
}
