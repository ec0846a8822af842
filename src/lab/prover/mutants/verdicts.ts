import { Sandbox } from '../../../simulation/scripts/sandbox';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { Mistake } from '../../../text/mistake';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Lab } from '../../format/model';
import { LabError, type Problem, placed, problemIn } from '../../format/problem';
import { grade } from '../../grading/goals';
import { settle } from '../../grading/settle';
import { weaknessesLeft } from '../../grading/weaknesses';
import { worldsDiffer } from '../../grading/world-difference';
import { type Finding, findingOf } from '../finding';
import { type FindsSlip, followHintsAfter } from '../follow-hints';
import { MUTANTS } from '../messages';
import { aftermath, failedTrial, play } from '../play';
import { changedEffect, newWeakness } from './effects';
import type { Candidate } from './index';
import type { MutantKind } from './mutant';
import { asksFor } from './task';

const CLAIMS: Readonly<Record<MutantKind, Translated>> = {
  spelling: { ko: '다르게 써도 통과합니다', en: 'another spelling passes' },
  harm: { ko: '해로운 변경을 알아챕니다', en: 'a harmful change is noticed' },
  typo: { ko: '오타가 있어도 힌트를 따르면 모든 목표를 이룹니다', en: 'hints lead from a typo to every goal' },
  variant: { ko: '효과가 같은 풀이도 통과합니다', en: 'an equivalent solution passes' },
  option: { ko: '빠진 옵션을 그 효과에 따라 채점합니다', en: 'a dropped option is graded by its effect' },
  weakening: { ko: '새로 생긴 약점을 놓치지 않습니다', en: 'no new weakness goes unnoticed' },
};

type Outcome = Pick<Finding, 'problems'> & Partial<Pick<Finding, 'detail' | 'goals' | 'attempt'>>;

/** A mutant's last world, and what the lab finds wrong with it. */
interface Graded {
  readonly end: World;
  readonly miss: Miss | undefined;
}

/** Plays a mutant from the world before its first changed step, and checks what its kind demands. */
export async function tryMutant(
  kind: MutantKind,
  lab: Lab,
  candidate: Candidate,
  findsSlip?: FindsSlip,
): Promise<Finding> {
  const { file, line } = placeOf(candidate);
  const subject = `${file}:${line}, ${candidate.mutant.change}`;
  const title = { ko: `${CLAIMS[kind].ko} (${subject})`, en: `${CLAIMS[kind].en} (${subject})` };
  try {
    const { problems, ...observed } = await placed({ file, line }, () =>
      kind === 'typo' ? typo(lab, candidate, findsSlip) : outcomeOf(kind, lab, candidate),
    );
    return findingOf(kind, title, problems, observed);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    // A mutant that can't be played must not end the proof. It has neither passed nor been shown to be equivalent.
    return findingOf(kind, title, kind === 'spelling' || kind === 'typo' ? error.problems : [], {
      detail: "it can't be played to its end",
    });
  }
}

async function outcomeOf(kind: Exclude<MutantKind, 'typo'>, lab: Lab, candidate: Candidate): Promise<Outcome> {
  const played = await placed(placeOf(candidate), () => endOf(lab, candidate));
  // Another spelling must pass as soon as the solution does. The others get time to do their harm.
  const end = await settle(lab, kind === 'spelling' ? played : await aftermath(played));
  const miss = await firstMiss(lab, end, solvedOf(candidate));
  const attempt = { change: candidate.mutant.change, passes: !miss };
  return { ...(await { spelling, harm, variant, option, weakening }[kind](lab, candidate, { end, miss })), attempt };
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

interface Miss {
  readonly id: string;
  readonly reason: Translated;
}

/** The first goal or counting trial that a world misses. No trial runs once a goal has decided. */
async function firstMiss(lab: Lab, world: World, solved: World): Promise<Miss | undefined> {
  const unmet = (await grade(lab, world)).find(({ verdict }) => verdict !== 'met');
  if (unmet) return { id: unmet.goal, reason: unmet.reason };
  const trial = await placed(lab.source.place(['exam']), () => failedTrial(lab, world, solved));
  return trial && { id: trial.id, reason: trial.detail };
}

async function spelling(_lab: Lab, candidate: Candidate, { miss }: Graded): Promise<Outcome> {
  if (!miss) return { problems: [] };
  const { original, changed } = await firstSteps(candidate);
  if (original?.status === 0 && changed.status !== 0) return { problems: [], detail: 'the command itself refuses it' };
  return blamed(candidate, MUTANTS.refused(miss.id, miss.reason));
}

const solvedOf = ({ states }: Candidate) => states.at(-1) as World;
const noticed = ({ id }: Miss): Outcome => ({ problems: [], detail: `by ${id}`, goals: [id] });

function blamed(candidate: Candidate, mistake: Mistake): Outcome {
  const { file, line } = placeOf(candidate);
  return { problems: [problemIn(file, mistake, line)] };
}

async function harm(_lab: Lab, candidate: Candidate, { miss }: Graded): Promise<Outcome> {
  if (miss) return noticed(miss);
  const { original, changed } = await firstSteps(candidate);
  return original && !worldsDiffer(original.world, changed.world)
    ? { problems: [], detail: 'it has the same effect' }
    : blamed(candidate, MUTANTS.unnoticed());
}

async function typo(lab: Lab, candidate: Candidate, findsSlip?: FindsSlip): Promise<Outcome> {
  const { script, states, mutant } = candidate;
  const slip = { start: states[0] as World, steps: [...script.steps.slice(0, mutant.at), ...mutant.steps], findsSlip };
  const { typed, stuck } = await followHintsAfter(slip, lab, await endOf(lab, candidate), 0);
  const problems: Problem[] = stuck ? [stuck] : [];
  return { problems, detail: `${typed} typed` };
}

/** Why a lab may refuse a mutant. Undefined if no comparison and no trial tells it from the solution. */
async function distinction(lab: Lab, candidate: Candidate, end: World, miss: Miss): Promise<string | undefined> {
  const effect = changedEffect(solvedOf(candidate), end);
  if (effect !== undefined) return `it changes ${effect}`;
  // Only the ends are compared, and these goals are about the way there.
  const goal = lab.goals.find(({ id }) => id === miss.id);
  if (goal?.latched || goal?.checks.some(({ invariant }) => invariant)) return `${miss.id} depends on earlier states`;
  const { script, states, mutant } = candidate;
  const failures = async (steps: readonly ScriptStep[]) => {
    let count = 0;
    await play(lab, states[mutant.at] as World, steps, script.file, () => count++);
    return count;
  };
  if ((await failures(mutant.steps)) > (await failures(script.steps.slice(mutant.at)))) return 'a command fails';
  return (await newWeakness(solvedOf(candidate), end))?.en;
}

async function variant(lab: Lab, candidate: Candidate, { end, miss }: Graded): Promise<Outcome> {
  if (!miss) return { problems: [] };
  const difference = await distinction(lab, candidate, end, miss);
  return difference === undefined
    ? blamed(candidate, MUTANTS.refused(miss.id, miss.reason))
    : { problems: [], detail: `not shown to be equivalent: ${difference}` };
}

/** An option that only repeats a default must not be demanded. One that the task or the cluster needs must be. */
async function option(lab: Lab, candidate: Candidate, { end, miss }: Graded): Promise<Outcome> {
  if (miss)
    return (await distinction(lab, candidate, end, miss)) === undefined
      ? blamed(candidate, MUTANTS.refused(miss.id, miss.reason))
      : noticed(miss);
  if (changedEffect(solvedOf(candidate), end) === undefined) return { problems: [], detail: 'it has the same effect' };
  for (const [setting, name = '', value = ''] of candidate.mutant.change.matchAll(/([\w-]+)=['"]?([^\s'"]+)/g))
    if (asksFor(lab, name, value) && changedEffect(solvedOf(candidate), end, name) !== undefined)
      return blamed(candidate, MUTANTS.unchecked(setting));
  return unlessWeaker(lab, candidate, end);
}

async function weakening(lab: Lab, candidate: Candidate, { end, miss }: Graded): Promise<Outcome> {
  return miss ? noticed(miss) : unlessWeaker(lab, candidate, end);
}

/** For a mutant that passes. */
async function unlessWeaker(lab: Lab, candidate: Candidate, end: World): Promise<Outcome> {
  const solved = solvedOf(candidate);
  const tolerated = lab.exam.flatMap(({ weaknesses }) => weaknesses?.tolerated ?? []);
  const added = tolerated.length > 0 ? await weaknessesLeft(solved, end) : [];
  if (added.length > 0 && (await weaknessesLeft(solved, end, tolerated)).length === 0)
    return { problems: [], detail: `the lab tolerates ${added.join(', ')}` };
  const weakness = await newWeakness(solved, end);
  return weakness
    ? blamed(candidate, MUTANTS.weaker(weakness))
    : { problems: [], detail: 'it passes, and the stress test finds it no weaker' };
}
