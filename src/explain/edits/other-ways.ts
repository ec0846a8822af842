/** The work is compared with the nearest solution, but a line that differs from it may be right by another, or by the guide. */
import { groupBy } from '../../kernel/group';
import { isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { saveOf } from '../work/saves';
import type { Alignment } from './alignment';
import { type Edit, standalone } from './edit';
import { placesOf } from './from-solution';
import { isSamePlace } from './likeness';
import type { Task } from './task';
import { renamed, verbOf } from './tokens';

const RIVALS_MAX = 3;

export class OtherWays {
  constructor(
    private readonly work: readonly PlayedLine[],
    private readonly alignments: readonly Alignment[],
    private readonly task: Task,
  ) {}

  /** Whether an edit changes a line that succeeded, and that some solution has as it is. */
  changesRightLine({ kind, line }: Edit): boolean {
    return (
      kind === 'change' &&
      this.alignments.some(({ matches }) =>
        matches.some(({ own, fit }) => fit === 'exact' && own.line === line && own.status === 0),
      )
    );
  }

  /** The missing steps to suspect before the line that an edit changes: all if that line is vouched for, else those at which a line failed. */
  rivalsOf(edit: Edit): Edit[] {
    const own = this.work.find(({ line }) => line === edit.line);
    if (edit.kind !== 'change' || own?.status !== 0) return [];
    const { command } = own.line;
    const isVouchedFor = this.changesRightLine(edit) || this.task.shows(own.line);
    return this.alignments
      .flatMap((alignment) => this.#additions(alignment, verbOf(command)))
      .filter(({ line }) => line || isVouchedFor)
      .sort((one, other) => other.score - one.score)
      .slice(0, RIVALS_MAX);
  }

  /** The line that an edit changes, as each solution has it. */
  rewritesOf({ kind, line }: Edit): Edit[] {
    if (kind !== 'change' || !line || saveOf(line.command)) return [];
    const commands = this.alignments.flatMap(({ matches, missing, likeness }) => {
      const [nearest] = missing
        .filter((step) => isSamePlace(line, step) && verbOf(step.command) === verbOf(line.command))
        .sort((one, other) => likeness.of(line, other) - likeness.of(line, one));
      return (matches.find(({ own }) => own.line === line)?.step ?? nearest)?.command ?? [];
    });
    return [...new Set(commands)]
      .filter((command) => command !== line.command)
      .map((command) => ({
        kind,
        score: 0,
        line,
        replaced: new Map([[line, { ...line, command }]]),
        isFromSolution: true,
      }));
  }

  /** A step with the verb `except` would only correct the line a second time. */
  #additions(alignment: Alignment, except: string): Edit[] {
    const steps = alignment.missing.filter(
      (step) => isCommand(step) && !isWait(step) && verbOf(step.command) !== except,
    );
    return [...groupBy(steps, ({ command, machine }) => renamed(command, machine, '')).values()].map((group) => {
      const [after = null] = placesOf(group.at(-1) as Line, this.work, alignment);
      const line = this.#failedInPlaceOf(group[0], alignment);
      const inserted = { lines: group.map(standalone), after };
      return { kind: 'add', score: line ? 1 : 0, line, inserted, isFromSolution: true };
    });
  }

  /** A line that no solution has, that failed just where a step belongs, and that names the same thing. */
  #failedInPlaceOf(step: Line, { steps, matches }: Alignment): Line | undefined {
    const previous = matches.find((match) => match.step === steps[steps.indexOf(step) - 1])?.own;
    const next = previous && this.work[this.work.indexOf(previous) + 1];
    if (!next || next.status === 0 || !isSamePlace(next.line, step)) return undefined;
    const isKnown = this.alignments.some((each) =>
      each.matches.some(({ own, fit }) => own === next && fit !== 'loose'),
    );
    const named = [step, previous.line].flatMap(operandsOf);
    return !isKnown && operandsOf(next.line).some((part) => named.includes(part)) ? next.line : undefined;
  }
}

const operandsOf = ({ command }: Line): string[] => command.replace(verbOf(command), '').match(/[a-z\d]{3,}/gi) ?? [];
