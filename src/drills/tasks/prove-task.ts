import type { LabFiles } from '../../lab/format/files';
import type { Goal, Lab } from '../../lab/format/model';
import { LabError, problemText } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { grade, type Verdict } from '../../lab/grading/goals';
import { restarted } from '../../lab/grading/restart';
import { play } from '../../lab/prover/play';
import { labWorld } from '../../lab/worlds/lab-world';
import { respell } from '../../programs/cluster/pcs/profile/respell';
import { firstOutputLine } from '../../simulation/scripts/sandbox';
import type { ScriptStep } from '../../simulation/scripts/script';
import { parseScript } from '../../simulation/scripts/script';
import { withToolSet } from '../../simulation/tool-set';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import type { Step } from '../steps';
import type { Exam } from './draw-exam';
import { examLab } from './exam-lab';
import { mistakeOf, solutionsOf, type Task } from './task';
import { taskLab } from './task-lab';

export const TASK_DEMANDS = ['solution', 'alternative', 'nothing', 'mistake', 'other-requirement'] as const;

type Demand = (typeof TASK_DEMANDS)[number];

export interface ProofOptions {
  readonly tools?: ToolSetName;
  readonly only?: readonly Demand[];
}

export interface Finding {
  readonly demand: Demand | 'start';
  readonly holds: boolean;
  /** The commands that failed, and what the student would be told. */
  readonly seen: readonly string[];
}

interface Attempt {
  readonly demand: Demand;
  readonly steps: readonly Step[];
}

/** The solutions must pass. Doing nothing, the typical mistake and the other requirements' solutions on the same site must fail. */
export function proveTask(task: Task, options: ProofOptions = {}): Promise<Finding[]> {
  const others = task.kind.requirements.filter((requirement) => requirement !== task.requirement);
  const attempts: Attempt[] = [
    ...solutionsOf(task).map((steps, at): Attempt => ({ demand: at === 0 ? 'solution' : 'alternative', steps })),
    { demand: 'nothing', steps: [] },
    { demand: 'mistake', steps: mistakeOf(task) },
    ...others.map(
      (requirement): Attempt => ({
        demand: 'other-requirement',
        steps: solutionsOf({ ...task, requirement })[0] ?? [],
      }),
    ),
  ];
  return prove(taskLab(task), task.seed, attempts, options);
}

/** The tasks' solutions together must earn every point, and doing nothing none. */
export function proveExam(exam: Exam, options: ProofOptions = {}): Promise<Finding[]> {
  const files = examLab(exam, 'exam');
  const attempts: Attempt[] = [
    { demand: 'solution', steps: parseScript(files['solution.sh'] ?? '') },
    { demand: 'nothing', steps: [] },
  ];
  return prove(files, exam.tasks[0].seed, attempts, options);
}

async function prove(
  files: LabFiles,
  seed: number,
  attempts: readonly Attempt[],
  { tools, only = TASK_DEMANDS }: ProofOptions,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  try {
    const lab = readLab(null, files);
    const start = await withToolSet(await labWorld(lab, seed, async () => lab), tools);

    for (const attempt of attempts) if (only.includes(attempt.demand)) findings.push(await judge(lab, start, attempt));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    findings.push({ demand: 'start', holds: false, seen: error.problems.map((each) => problemText(each, 'en')) });
  }
  return findings;
}

const reasonsIn = (verdicts: readonly Verdict[]) =>
  verdicts.flatMap(({ goal, verdict, reason }) => (verdict === 'met' ? [] : `${goal}: ${reason.en}`));

async function judge(lab: Lab, start: World, { demand, steps }: Attempt): Promise<Finding> {
  const { world, errors } = await handIn(lab, start, steps);
  const verdictsOn = (goals: readonly Goal[]) => grade({ ...lab, goals }, world);
  const reasonsOf = async (goals: readonly Goal[]) => reasonsIn(await verdictsOn(goals));

  if (demand === 'solution' || demand === 'alternative') {
    const seen = [...errors, ...(await reasonsOf(lab.goals))];
    return { demand, holds: seen.length === 0, seen };
  }

  const scored = lab.goals.filter(({ weight }) => weight > 0);
  const verdicts = await verdictsOn(scored);
  const lost = reasonsIn(verdicts);
  const guards = lab.goals.filter(({ guard }) => guard);
  if (demand === 'nothing') {
    // What is left undone in an exam must not cost the points of the rest.
    const harms = lab.passMark === undefined ? [] : await reasonsOf(guards);
    const gifts = verdicts.flatMap(({ goal, credit }) => (credit ? `${goal}: it earns partial points` : []));
    const problems = [...harms, ...gifts];

    return { demand, holds: lost.length === scored.length && problems.length === 0, seen: [...problems, ...lost] };
  }

  const reasons = lost.length > 0 ? lost : await reasonsOf(guards);
  // A mistake that the tools refuse says nothing about the checks.
  const isRefused = demand === 'mistake' && errors.length > 0;
  return { demand, holds: reasons.length > 0 && !isRefused, seen: [...errors, ...reasons] };
}

async function handIn(lab: Lab, start: World, steps: readonly Step[]): Promise<{ world: World; errors: string[] }> {
  const script: ScriptStep[] = [];
  for (const [at, { machine, command }] of steps.entries())
    script.push({ machine, command: await respell(command, start.tools), user: 'root', line: at + 1 });

  const errors: string[] = [];
  const worlds = await play(lab, start, script, undefined, ({ machine, command }, result) =>
    errors.push(`${machine}# ${command} fails: ${firstOutputLine(result)}`),
  );
  return { world: await restarted(worlds.at(-1) ?? start), errors };
}
