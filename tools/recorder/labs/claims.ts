// Holds what a student is told about a wrong attempt against the real nodes.
import type { Lab } from '../../../src/lab/format/model';
import { grade } from '../../../src/lab/grading/goals';
import { runTrial } from '../../../src/lab/grading/trial';
import { misconceptionsIn } from '../../../src/lab/misconceptions/recognize';
import { aftermath, play as playSteps } from '../../../src/lab/prover/play';
import { type FindLab, labWorld } from '../../../src/lab/worlds/lab-world';
import type { World } from '../../../src/world/world';
import { type Checkpoint, checkpointLines } from './checkpoint';
import { stepsOf } from './moves';
import type { Claim, Play } from './plays';

/** Why a goal or trial fails, in English. Undefined if it doesn't. */
async function reasonOf(lab: Lab, world: World, id: string): Promise<string | undefined> {
  const trial = lab.exam.find((each) => each.id === id);
  if (trial) {
    const result = await runTrial(trial, world);
    return result.verdict === 'passed' ? undefined : result.detail.en;
  }

  const result = (await grade(lab, world))[lab.goals.findIndex((goal) => goal.id === id)];
  return !result || result.verdict === 'met' ? undefined : result.reason.en;
}

/** Empty if the simulator fails the attempt, and tells the student what the claim quotes. */
export async function untoldClaim(play: Play, { fails, says }: Claim, find: FindLab): Promise<string[]> {
  const lab = (await find(play.lab)).variant(1);
  const worlds = await playSteps(lab, await labWorld(lab, 1, find), stepsOf(lab, play));
  const world = await aftermath(worlds.at(-1) as World);

  const reason = await reasonOf(lab, world, fails);
  if (reason === undefined) return [`claim: the attempt doesn't fail ${fails}`];

  const told = [reason, ...misconceptionsIn(lab, world, { id: fails }).map(({ text }) => text.en)].join(' | ');
  return told.includes(says) ? [] : [`claim: the student is not told "${says}", but: ${told}`];
}

/** The evidence of a claim that the checkpoints lack. */
export function missingEvidence({ seen = {}, unseen = {} }: Claim, real: Record<string, Checkpoint>): string[] {
  if (Object.values({ ...seen, ...unseen }).flat().length === 0) return ['claim: it names no evidence'];

  const missing = (texts: NonNullable<Claim['seen']>, isExpected: boolean) =>
    Object.entries(texts).flatMap(([name, patterns]) => {
      const checkpoint = real[name];
      if (!checkpoint) return `claim: there is no checkpoint ${name}`;

      const occurs = (pattern: string) => checkpointLines(checkpoint).some((line) => new RegExp(pattern).test(line));
      const wrong = patterns.filter((pattern) => occurs(pattern) !== isExpected);
      return wrong.map((pattern) => `claim: ${name} ${isExpected ? 'lacks' : 'has'} "${pattern}"`);
    });
  return [...missing(seen, true), ...missing(unseen, false)];
}

/** Empty for a solution, and for a wrong attempt whose student is told what the real nodes showed. */
export async function unmetClaims(play: Play, real: Record<string, Checkpoint>, find: FindLab): Promise<string[]> {
  return play.wrong ? [...(await untoldClaim(play, play.wrong, find)), ...missingEvidence(play.wrong, real)] : [];
}
