/** The solution with one step left out, or changed to do less or the opposite. A good test fails each of them. */
import { changedEffect } from '../../lab/prover/mutants/effects';
import { harmfulEdits } from '../../lab/prover/mutants/harms';
import type { Mutant } from '../../lab/prover/mutants/mutant';
import { droppedOptions } from '../../lab/prover/mutants/options';
import { commandOmissions, type Omission, stepOmission } from '../../lab/prover/omissions/omission';
import { isDirective, type ScriptStep } from '../../simulation/scripts/script';
import { type Attempt, attemptOf, type Solution } from './attempt';
import { withoutEachStatement } from './crm-session';

/** A whole step tells the most, and a dropped option the least. A `command` or a `statement` is a part of a step. */
const KINDS = ['step', 'swap', 'edit', 'command', 'statement', 'option'] as const;

export interface NearMiss extends Partial<Pick<Mutant, 'change'> & Pick<Omission, 'omitted' | 'excuse'>> {
  readonly kind: (typeof KINDS)[number];
  /** The index of the step that differs. */
  readonly at: number;
  /** What is typed in its place. Absent if it is left out. */
  readonly instead?: ScriptStep;
}

/** Each takes a second or so to grade with all trials. */
const GRADED_MAX = 40;

/** In each word that names two nodes, or in the whole line if it has only one, they change places. */
function withNodesSwapped(step: ScriptStep, nodes: readonly string[]): ScriptStep[] {
  const names = new RegExp(`(?<![\\w-])(${nodes.join('|')})(?![\\w-])`, 'g');
  const named = (text: string) => [...new Set(text.match(names))];

  return [...step.command.matchAll(/\S+/g)].flatMap(({ 0: word, index }) => {
    const [one, second] = named(word);
    const other = second ?? nodes.find((name) => name !== one);
    const isChoice = /delay|=-?(\d|INFINITY)/.test(word) || /(prefers|avoids) $/.test(step.command.slice(0, index));
    if (one === undefined || other === undefined || !isChoice) return [];

    const swapped = word.replace(names, (name) => (name === one ? other : name === other ? one : name));
    return { ...step, command: step.command.slice(0, index) + swapped + step.command.slice(index + word.length) };
  });
}

/** Each step's omissions in turn, and then the changes that the prover makes. */
export function nearMissesOf({ steps, states }: Solution): NearMiss[] {
  const omissions = steps.flatMap((step, at): NearMiss[] => [
    { ...stepOmission(steps, at, states), kind: 'step', at },
    ...commandOmissions(steps, at, states).map(
      (omission): NearMiss => ({ ...omission, kind: 'command', at, instead: omission.rest[0] }),
    ),
    ...withoutEachStatement(step.command).map(
      (command): NearMiss => ({ kind: 'statement', at, instead: { ...step, command } }),
    ),
  ]);
  const changes = (kind: NearMiss['kind'], mutants: readonly Mutant[]) =>
    mutants.map(({ at, change, steps: [instead] }) => ({ kind, at, change, instead }));

  return [...omissions, ...changes('edit', harmfulEdits(steps)), ...changes('option', droppedOptions(steps))];
}

const isPause = ({ machine, command }: ScriptStep) => machine === 'wait' || /^(sleep|cd) \S+$/.test(command);

/** As many as can be graded with all trials while the author waits, and with a choice of node reversed too. */
export function gradedNearMisses(solution: Solution, nodes: readonly string[]): NearMiss[] {
  const swaps = solution.steps.flatMap((step, at) =>
    (isDirective(step) ? [] : withNodesSwapped(step, nodes)).map(
      (instead): NearMiss => ({ kind: 'swap', at, instead }),
    ),
  );

  return [...nearMissesOf(solution), ...swaps]
    .filter(({ omitted }) => !omitted || !isPause(omitted))
    .toSorted((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind))
    .slice(0, GRADED_MAX);
}

interface Judge {
  /** Is asked before each is played. `done` is its place in the list. */
  readonly isWorthTrying: (miss: NearMiss, done: number) => boolean | Promise<boolean>;
  /** Whether the test fails it. A chooser may first add to the test. */
  readonly notices: (attempt: Attempt, miss: NearMiss) => Promise<boolean>;
}

/** Returns those that pass. */
export async function tryNearMisses(
  solution: Solution,
  misses: readonly NearMiss[],
  judge: Judge,
): Promise<NearMiss[]> {
  const { steps, states, end } = solution;
  const unnoticed: NearMiss[] = [];
  const neededSteps = new Set<number>();

  for (const [done, miss] of misses.entries()) {
    const { kind, at, instead } = miss;
    // Of a step that can be left out, the parts need no trying.
    if ((kind === 'command' || kind === 'statement') && !neededSteps.has(at)) continue;
    if (!(await judge.isWorthTrying(miss, done))) continue;

    const attempt = await attemptOf(states.slice(0, at + 1), [...(instead ? [instead] : []), ...steps.slice(at + 1)]);
    // An option that only spells out its default is no part of the solution.
    if (kind === 'option' && changedEffect(end, attempt.end) === undefined) continue;

    if (!(await judge.notices(attempt, miss))) unnoticed.push(miss);
    else if (kind === 'step') neededSteps.add(at);
  }
  return unnoticed;
}
