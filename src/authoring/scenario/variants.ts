/** The repair with one line left out, or changed to do less or the opposite. */
import { harmfulEdits } from '../../lab/prover/mutants/harms';
import { droppedOptions } from '../../lab/prover/mutants/options';
import { commandOmissions } from '../../lab/prover/omissions/omission';
import { isDirective, type ScriptStep } from '../../simulation/scripts/script';
import { type Attempt, attemptOf } from '../proposals/attempt';
import type { Repair } from './worlds';

export interface Variant {
  /** The index of the step that differs. */
  readonly at: number;
  /** What is typed in its place. Absent if it is left out. */
  readonly instead?: ScriptStep;
  readonly dropsOption?: boolean;
}

/** Each takes a second or so to grade. */
const VARIANTS_MAX = 40;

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

/** Whole lines come first, so that the limit cuts off only details. */
export function variantsOf({ steps, states }: Repair, nodes: readonly string[]): Variant[] {
  const typed = [...steps.entries()].filter(([, step]) => !isDirective(step));
  const lines = [...steps.keys()].filter(
    (at) => steps[at]?.machine !== 'wait' && !/^sleep \S+$/.test(steps[at]?.command ?? ''),
  );

  return [
    ...lines.map((at) => ({ at })),
    ...typed.flatMap(([at, step]) => withNodesSwapped(step, nodes).map((instead) => ({ at, instead }))),
    ...harmfulEdits(steps).map(({ at, steps: [instead] }) => ({ at, instead })),
    ...typed.flatMap(([at]) =>
      commandOmissions(steps, at, states)
        .filter(({ omitted }) => !/^(sleep|cd) /.test(omitted.command))
        .map(({ rest: [instead] }) => ({ at, instead })),
    ),
    ...droppedOptions(steps).map(({ at, steps: [instead] }) => ({ at, instead, dropsOption: true })),
  ].slice(0, VARIANTS_MAX);
}

export function playVariant({ steps, states }: Repair, { at, instead }: Variant): Promise<Attempt> {
  const rest = [...(instead ? [instead] : []), ...steps.slice(at + 1)];
  return attemptOf(states.slice(0, at + 1), rest);
}
