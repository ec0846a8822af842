/** The student's commands that have failed, and that they haven't got past. */

import { weakMemoize } from '../../kernel/memoize';
import { differencesOf, withDifferences } from '../edits/differences';
import { standalone } from '../edits/edit';
import { isSamePlace } from '../edits/likeness';
import { isTypo, programOf, verbOf } from '../edits/tokens';
import type { Model } from '../model/model';
import { type Step, stepsOf, typeLines } from '../repair/typing';
import { isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Inquiry } from './inquiry';

const FAILURES_MAX = 24;
/** A line that is less like a step is no attempt at it, even with the same verb. */
const LIKENESS_MIN = 0.35;
/** These have so few words that an attempt may share none with the step. */
const MAKES_STORAGE = /^(mkfs\S*|[lv][vg](create|extend)) /;
const DIFFERENCES_MAX = 4;

interface OpenFailure {
  readonly played: PlayedLine;
  /** The model's step that it was an attempt at. The model may take that on another node. */
  readonly step?: Line;
}

function stepFor(played: PlayedLine, { nearest: { steps, matches, likeness } }: Model): Line | undefined {
  const { line } = played;
  // `mkfs.ext4` is an attempt at `mkfs.xfs`.
  const actionOf = ({ command }: Line) => verbOf(command).replace(/\.\w+$/, '');
  const match = matches.find(({ own, fit }) => own === played && fit !== 'loose');
  if (match) return match.step;

  const isDone = (step: Line) =>
    matches.some((each) => each.step === step && each.own.status === 0 && each.fit !== 'loose');
  const rankOf = (step: Line) => likeness.of(line, step) + Number(isSamePlace(line, step));
  const [nearest] = steps
    .filter((step) => actionOf(step) === actionOf(line) || isTypo(actionOf(step), actionOf(line)))
    .filter((step) => likeness.of(line, step) >= LIKENESS_MIN || MAKES_STORAGE.test(line.command))
    .sort((one, other) => rankOf(other) - rankOf(one));
  return nearest && !isDone(nearest) ? nearest : undefined;
}

/** In the order of the work. */
export const openFailures = weakMemoize((model: Model): OpenFailure[] => {
  const { attempts, nearest } = model;
  const programs = new Set(['cp', 'scp', ...nearest.steps.map(({ command }) => programOf(command))]);

  const failures = attempts.flatMap((played, at) => {
    const { line, status } = played;
    if (status === 0 || !isCommand(line) || isWait(line)) return [];

    const step = stepFor(played, model);
    if (!step) return programs.has(programOf(line.command)) ? { played } : [];

    const isRetried = attempts
      .slice(at + 1)
      .some(
        (later) =>
          later.status === 0 && later.hasEffect && isSamePlace(line, later.line) && stepFor(later, model) === step,
      );
    return isRetried ? [] : { played, step };
  });
  return failures.slice(-FAILURES_MAX);
});

const retryOf = ({ line }: PlayedLine): Line => ({ ...standalone(line), completes: line });

export const retrySteps = ({ model }: Inquiry): Step[] => openFailures(model).map(({ played }) => [retryOf(played)]);

/** The student's other words may be right, or be another mistake that must not be corrected in silence. */
function withOneWordOf(line: Line, step: Line): Line[] {
  const differences = line.keys ? [] : differencesOf(line.command, step.command).filter(({ kind }) => kind !== 'extra');
  return differences
    .slice(0, DIFFERENCES_MAX)
    .map((each) => ({ ...line, command: withDifferences(line.command, [each]) }));
}

function addsOptionTo(line: Line, step: Line): boolean {
  const [difference, another] = differencesOf(line.command, step.command);
  return difference?.kind === 'missing' && difference.to.startsWith('-') && !another;
}

/** Goes through the failed lines again after some steps. One that still fails is typed as the model has it. */
export async function withCompletions({ model, work, world }: Inquiry, first: readonly Step[]): Promise<Step[]> {
  const lines: Line[] = [];
  let current = (await typeLines(work.lab, world, first.flat())).at(-1)?.world ?? world;

  for (const { played, step } of openFailures(model)) {
    const { line } = played;
    // The student has closed the procedure that the line begins, such as a standby. Alone, it would be left open.
    const later = model.attempts.slice(model.attempts.indexOf(played) + 1).filter(({ status }) => status === 0);
    if (later.some((each) => stepsOf([step ?? line, each.line]).length === 1)) continue;

    const others = [
      ...(step ? [...withOneWordOf(line, step), step] : []),
      ...model.nearest.missing.filter((each) => addsOptionTo(line, each)),
    ];
    const corrected = others.map((each) => ({ ...standalone(each), machine: line.machine, completes: line }));
    for (const form of [retryOf(played), ...corrected]) {
      const [typed] = await typeLines(work.lab, current, [form]);
      if (!typed) continue;

      lines.push(form);
      current = typed.world;
      break;
    }
  }
  return [...first, ...stepsOf(lines)];
}
