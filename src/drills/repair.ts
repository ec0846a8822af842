import type { Lab } from '../lab/format/model';
import { respell } from '../programs/cluster/pcs/profile/respell';
import { parseScript, type ScriptStep } from '../simulation/scripts/script';
import type { World } from '../world/world';
import type { AnswerKey } from './answer-key';
import { drillOfCode } from './code';
import { drillLab } from './drill-lab';
import { builtInCauses } from './library';
import { scriptOf } from './steps';

export interface RepairStep extends ScriptStep {
  /** The index of the cause that it cures, or else what it is for: undoing the incident's effects, or waiting. */
  readonly purpose: number | 'recover' | 'wait';
}

/** A student edition has no solution. Of an instructor's own causes, it knows only the cures. */
function solutionOf(lab: Lab, key: AnswerKey): readonly ScriptStep[] {
  if (lab.solutions[0]) return lab.solutions[0].steps;
  const drill = drillOfCode(builtInCauses(), key.code);
  return parseScript((drill && drillLab(drill)['solution.sh']) ?? scriptOf(key.causes.flatMap(({ cure }) => cure)));
}

/** The whole repair of a drill, in the syntax of a world's tools. The debrief prints these steps, and the prover runs them. */
export async function repairOf(lab: Lab, key: AnswerKey, { tools }: Pick<World, 'tools'>): Promise<RepairStep[]> {
  // Two cures may have a command in common, so each is used up once.
  const open = key.causes.flatMap(({ cure }, cause) => cure.map((step) => ({ ...step, cause })));
  const steps: RepairStep[] = [];
  for (const step of solutionOf(lab, key)) {
    const at = open.findIndex(({ machine, command }) => machine === step.machine && command === step.command);
    const [cure] = at < 0 ? [] : open.splice(at, 1);
    const purpose = cure?.cause ?? (/^sleep \d+$/.test(step.command) ? 'wait' : 'recover');
    steps.push({ ...step, command: await respell(step.command, tools), purpose });
  }
  return steps;
}
