import type { AtomTest, Instruction, Program } from './compile';
import { PatternLimitError } from './limit';

/** The steps of one search, with and without memory of what has failed. */
export const LINEAR_STEPS_MAX = 100_000_000;
export const BACKTRACKING_STEPS_MAX = 10_000_000;
const CHOICES_MAX = 4_000_000;
const STATES_MAX = 2 ** 28;

/** A bit for each state that was tried. Searches share it, or finding all matches in a long text would be quadratic. */
let visited = new Uint8Array(4096);

/**
 * Backtracks in RegExp's order, and so finds the same match, but never tries a branch twice at one position. That takes
 * linear time. With backreferences a second try can end differently, so only the limit of steps bounds those.
 *
 * For a POSIX program it goes on after a match, and keeps the first of the longest ones.
 */
export class Search {
  /** The start and end of each group, or -1. */
  readonly #bounds: number[];
  readonly #remembers: boolean;
  /** The branches left to try and the bounds to restore, each with its position. */
  readonly #choices: Instruction[] = [];
  readonly #positions: number[] = [];
  /** The states visited within the current lookaround. */
  readonly #trail: number[] = [];
  #stepsLeft: number;
  #firstByte = STATES_MAX;
  #lastByte = 0;

  constructor(
    readonly program: Program,
    readonly text: string,
  ) {
    const states = 2 * program.branches * (text.length + 1);
    this.#bounds = new Array(2 * program.groups).fill(-1);
    this.#remembers = !program.hasBackreference && states <= STATES_MAX;
    this.#stepsLeft = program.hasBackreference ? BACKTRACKING_STEPS_MAX : LINEAR_STEPS_MAX;
    if (this.#remembers && states > 8 * visited.length) visited = new Uint8Array(Math.ceil(states / 8));
  }

  /** The bounds of the groups of the first match from a position on. Throws PatternLimitError. */
  find(from: number, isSticky: boolean): number[] | null {
    const { text, program } = this;
    const last = isSticky || program.isAnchored ? Math.min(from, text.length) : text.length;
    const first = program.start.operation === 'character' ? program.start.atom?.ascii : undefined;

    try {
      for (let start = from; start <= last; start += this.#widthAt(start)) {
        if (start < text.length && first?.[text.charCodeAt(start)] === 0) continue;

        const end = this.#run(program.start, start, false);
        if (end < 0) continue;

        this.#bounds[0] = start;
        this.#bounds[1] = end;
        return this.#bounds;
      }
      return null;
    } finally {
      visited.fill(0, this.#firstByte, this.#lastByte + 1);
    }
  }

  /** Gives the position at which the match ends, or -1. */
  #run(first: Instruction, start: number, isLookaround: boolean): number {
    const choices = this.#choices;
    const base = choices.length;
    let step = first;
    let at = start;
    /** 1 while the current round of a repeat has consumed nothing. It is the lowest bit of a state. */
    let empty = 0;
    let longest = -1;
    let longestBounds: readonly number[] = [];

    for (;;) {
      if (--this.#stepsLeft < 0) throw new PatternLimitError();

      switch (step.operation) {
        case 'character':
          at = this.#afterCharacter(step, at);
          empty = 0;
          break;
        case 'branch':
          if (this.#visit(2 * (at * this.program.branches + step.number) + empty, isLookaround))
            this.#push(step, 2 * at + empty);
          else at = -1;
          break;
        case 'save':
        case 'clear':
          this.#push(step, this.#bounds[step.number] as number);
          this.#bounds[step.number] = step.operation === 'save' ? at : -1;
          break;
        case 'enter':
          empty = 1;
          break;
        case 'leave':
          if (empty) at = -1;
          break;
        case 'assertion':
          if (!step.atom?.matchesAt(this.text, at)) at = -1;
          break;
        case 'require':
        case 'forbid':
          if (this.#looksAround(step.other, at) !== (step.operation === 'require')) at = -1;
          break;
        case 'backreference': {
          const end = this.#afterBackreference(step, at);
          if (end !== at) empty = 0;
          at = end;
          break;
        }
        case 'match':
          if (isLookaround || !this.program.isPosix || at === this.text.length) return at;

          if (at > longest) {
            longest = at;
            longestBounds = [...this.#bounds];
          }
          at = -1;
          break;
      }
      step = step.next;

      while (at < 0) {
        if (choices.length === base) {
          if (longest >= 0) Object.assign(this.#bounds, longestBounds);
          return longest;
        }

        const choice = choices.pop() as Instruction;
        const position = this.#positions.pop() as number;
        if (choice.operation === 'branch') {
          step = choice.other;
          at = position >> 1;
          empty = position & 1;
        } else this.#bounds[choice.number] = position;
      }
    }
  }

  #push(choice: Instruction, position: number): void {
    this.#positions.push(position);
    if (this.#choices.push(choice) > CHOICES_MAX) throw new PatternLimitError();
  }

  /** Marks a state, and gives whether it is new. */
  #visit(state: number, isLookaround: boolean): boolean {
    if (!this.#remembers) return true;

    const byte = state >> 3;
    const bit = 1 << (state & 7);
    if ((visited[byte] as number) & bit) return false;

    (visited[byte] as number) |= bit;
    if (byte < this.#firstByte) this.#firstByte = byte;
    if (byte > this.#lastByte) this.#lastByte = byte;
    if (isLookaround && this.#trail.push(state) > CHOICES_MAX) throw new PatternLimitError();
    return true;
  }

  #looksAround(body: Instruction, at: number): boolean {
    const base = this.#choices.length;
    const trailStart = this.#trail.length;
    const matches = this.#run(body, at, true) >= 0;

    // The states on the way to a match haven't failed, and a later lookaround may need them.
    while (this.#trail.length > trailStart) {
      const state = this.#trail.pop() as number;
      if (matches) (visited[state >> 3] as number) &= ~(1 << (state & 7));
    }

    // A lookaround matches only once, but backtracking past it must still restore its groups.
    if (this.#choices.length > base) {
      const positions = this.#positions.splice(base);
      this.#choices.splice(base).forEach((choice, index) => {
        if (choice.operation !== 'branch') this.#push(choice, positions[index] as number);
      });
    }
    return matches;
  }

  #widthAt(at: number): number {
    return this.program.isUnicode && at < this.text.length && (this.text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;
  }

  #afterCharacter(step: Instruction, at: number): number {
    const start = step.isBackward ? at - this.#widthAt(at - 2) : at;
    if (start < 0 || start >= this.text.length) return -1;

    const atom = step.atom as AtomTest;
    const code = this.text.charCodeAt(start);
    if (code < 128 ? atom.ascii[code] === 0 : !atom.matchesAt(this.text, start)) return -1;
    if (step.isBackward) return start;
    return at + (code < 128 ? 1 : this.#widthAt(at));
  }

  #afterBackreference({ number, isBackward, ignoreCase }: Instruction, at: number): number {
    const from = this.#bounds[2 * number] as number;
    const to = this.#bounds[2 * number + 1] as number;
    if (from < 0 || to < 0) return this.program.isPosix ? -1 : at;

    const length = to - from;
    const start = isBackward ? at - length : at;
    if (start < 0 || start + length > this.text.length) return -1;

    for (let offset = 0; offset < length; offset++) {
      const wanted = this.text.charAt(from + offset);
      const found = this.text.charAt(start + offset);
      this.#stepsLeft--;
      if (wanted !== found && !(ignoreCase && wanted.toUpperCase() === found.toUpperCase())) return -1;
    }
    return isBackward ? start : at + length;
  }
}
