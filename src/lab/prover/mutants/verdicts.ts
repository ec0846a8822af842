import { Sandbox } from '../../../simulation/scripts/sandbox';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Lab } from '../../format/model';
import { LabError, type Problem, placed, problemIn } from '../../format/problem';
import { grade } from '../../grading/goals';
import { settle } from '../../grading/settle';
import { type Finding, findingOf } from '../finding';
import { followHints } from '../follow-hints';
import { MUTANTS } from '../messages';
import { aftermath, failedTrial, play } from '../play';
import { worldsDiffer } from '../world-difference';
import type { Candidate } from './index';
import type { MutantKind } from './mutant';

const CLAIMS: Readonly<Record<MutantKind, Translated>> = {
  spelling: { ko: '다르게 써도 통과합니다', en: 'another spelling passes' },
  harm: { ko: '해로운 변경을 알아챕니다', en: 'a harmful change is noticed' },
  typo: { ko: '오타가 있어도 힌트를 따르면 모든 목표를 이룹니다', en: 'hints lead from a typo to every goal' },
};

type Outcome = Pick<Finding, 'problems'> & Partial<Pick<Finding, 'detail' | 'goals'>>;

/** Plays a mutant from the world before its first changed step, and checks what its kind demands. */
export async function tryMutant(kind: MutantKind, lab: Lab, candidate: Candidate): Promise<Finding> {
  const { file, line } = placeOf(candidate);
  const subject = `${file}:${line}, ${candidate.mutant.change}`;
  const title = { ko: `${CLAIMS[kind].ko} (${subject})`, en: `${CLAIMS[kind].en} (${subject})` };
  try {
    const { problems, ...observed } = await { spelling, harm, typo }[kind](lab, candidate);
    return findingOf(kind, title, problems, observed);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    // A mutant that can't be played must not end the proof. If it is a harmful one, it hasn't passed.
    return findingOf(kind, title, kind === 'harm' ? [] : error.problems, { detail: "it can't be played to its end" });
  }
}

const placeOf = ({ script, mutant }: Candidate) => ({ file: script.file, line: mutant.steps[0]?.line ?? 1 });

async function endOf(lab: Lab, { script, states, mutant }: Candidate): Promise<World> {
  return (await play(lab, states[mutant.at] as World, mutant.steps, script.file)).at(-1) as World;
}

/** Types a mutant's first step and the one that it replaces, if any, and lets both copies run to the same time. */
async function firstSteps({ script, states, mutant }: Candidate) {
  const before = states[mutant.at] as World;
  const typed = async (step: ScriptStep) => {
    const sandbox = new Sandbox(before);
    return { sandbox, status: (await sandbox.step(step)).status };
  };
  const replaced = script.steps[mutant.at];
  const both = [await typed(mutant.steps[0] as ScriptStep), ...(replaced ? [await typed(replaced)] : [])];
  const end = Math.max(...both.map(({ sandbox }) => sandbox.world.now));
  for (const { sandbox } of both) await sandbox.wait(end - sandbox.world.now);
  const [changed, original] = both.map(({ sandbox: { world }, status }) => ({ world, status }));
  return { changed: changed as NonNullable<typeof changed>, original };
}

/** The first goal or counting trial that a world misses. No trial runs once a goal has decided. */
async function firstMiss(lab: Lab, world: World): Promise<{ id: string; reason: Translated } | undefined> {
  const unmet = (await grade(lab, world)).find(({ verdict }) => verdict !== 'met');
  if (unmet) return { id: unmet.goal, reason: unmet.reason };
  const trial = await placed(lab.source.place(['exam']), () => failedTrial(lab, world));
  return trial && { id: trial.id, reason: trial.detail };
}

async function spelling(lab: Lab, candidate: Candidate): Promise<Outcome> {
  const miss = await firstMiss(lab, await settle(lab, await endOf(lab, candidate)));
  if (!miss) return { problems: [] };
  const { original, changed } = await firstSteps(candidate);
  if (original?.status === 0 && changed.status !== 0) return { problems: [], detail: 'the command itself refuses it' };
  const { file, line } = placeOf(candidate);
  return { problems: [problemIn(file, MUTANTS.refused(miss.id, miss.reason), line)] };
}

async function harm(lab: Lab, candidate: Candidate): Promise<Outcome> {
  const { file, line } = placeOf(candidate);
  const end = await placed({ file, line }, async () => aftermath(await endOf(lab, candidate)));
  const miss = await firstMiss(lab, await settle(lab, end));
  if (miss) return { problems: [], detail: `by ${miss.id}`, goals: [miss.id] };
  const { original, changed } = await firstSteps(candidate);
  return original && !worldsDiffer(original.world, changed.world)
    ? { problems: [], detail: 'it has the same effect' }
    : { problems: [problemIn(file, MUTANTS.unnoticed(), line)] };
}

async function typo(lab: Lab, candidate: Candidate): Promise<Outcome> {
  const { typed, stuck } = await followHints(lab, await endOf(lab, candidate), 0);
  const problems: Problem[] = stuck ? [stuck] : [];
  return { problems, detail: `${typed} typed` };
}
