/** Slips for the benchmark of explanations: a lab's solution with one of the prover's typos or harms, or without a step. */
import type { Lab } from '../src/lab/format/model';
import { harms } from '../src/lab/prover/mutants/harms';
import { typos } from '../src/lab/prover/mutants/typos';
import type { ScriptStep } from '../src/simulation/scripts/script';
import type { World } from '../src/world/world';

export const SLIP_KINDS = ['typo', 'harm', 'omission'] as const;

export interface Slip {
  readonly kind: (typeof SLIP_KINDS)[number];
  readonly change: string;
  /** The whole attempt. Its steps are numbered from 1. */
  readonly steps: readonly ScriptStep[];
  /** The number of the step that was changed or added. */
  readonly changed?: number;
  /** The solution's step that was changed or left out. */
  readonly original?: ScriptStep;
}

const numbered = (steps: readonly ScriptStep[]) => steps.map((step, at) => ({ ...step, line: at + 1 }));

export function slipsOf(lab: Lab, solved: World): Slip[] {
  const steps = lab.solutions[0]?.steps ?? [];
  const mutants = { typo: typos(steps), harm: harms(lab, steps, solved) };
  return [
    ...(['typo', 'harm'] as const).flatMap((kind) =>
      mutants[kind].map(({ change, at, steps: rest }) => ({
        kind,
        change: `${at + 1}: ${change}`,
        steps: numbered([...steps.slice(0, at), ...rest]),
        changed: at + 1,
        original: steps[at],
      })),
    ),
    ...steps.map((original, at) => ({
      kind: 'omission' as const,
      change: `${at + 1}: - ${original.machine}# ${original.command.split('\n', 1)[0]}`,
      steps: numbered(steps.toSpliced(at, 1)),
      original,
    })),
  ];
}
