import { type LabFiles, labPrint } from '../../lab/format/files';
import { labKey } from '../../lab/format/read-lab';
import { studentSeed } from '../../lab/format/variables';
import { type Score, scoreOf } from '../../lab/grading/score';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { ExamResult, LabPort, Verdict } from '../ports';
import type { Stage } from '../replay/replay';
import { auditPatches, Witness } from './audit';
import { play, type Spectator } from './play';
import { RefusalError } from './refusal';
import { claimsOf, labIdOf, printOf, type Result, sealed } from './result';
import { birthmarkOf } from './run';
import { type Step, Transcript } from './transcript';

/** What the replay of a result has shown. */
export interface Confirmed {
  readonly verdicts: readonly Verdict[];
  readonly score: Score;
  /** Null: the lab has none, or a required goal is open. */
  readonly exam: ExamResult | null;
  readonly elapsed: Millis;
  readonly steps: readonly Step[];
  /** The same in copies of one run. */
  readonly birthmark: string | null;
  /** The lab has values for each student, and these aren't the ones of the result's name. */
  readonly otherValues: boolean;
}

/** Plays a result again with the instructor's copy of the lab, and judges what comes of it. Throws RefusalError. */
export async function checkResult(result: Result, files: LabFiles, stage: Stage): Promise<Confirmed> {
  const { labs } = stage;
  const key = labKey(files);
  await labs.add?.(files);
  if (result.lab !== labIdOf(key)) throw new RefusalError('other-lab', result.lab);
  if (result.labPrint !== labPrint(files)) throw new RefusalError('altered-lab', result.labPrint);
  // A lab of the course has two names: its own, and the one that it gets when it is handed out.
  const isCourse =
    labs.labs.some(({ id }) => id === result.lab) &&
    labPrint((await labs.files?.(result.lab)) ?? {}) === result.labPrint;
  const keys = isCourse ? [key, result.lab] : [key];
  const { lab, world, confirmed } = await confirm(result, keys, stage);
  const exam = confirmed.score.passed ? await lab.exam(world, async () => {}) : null;
  return { ...confirmed, exam: exam?.passed && exam.faults.length === 0 ? null : exam };
}

/** Whether a result's run leads to what it says. Throws RefusalError. */
export async function confirm(
  result: Result,
  keys: readonly string[],
  stage: Stage,
  ...others: Spectator[]
): Promise<{ lab: LabPort; world: World; confirmed: Omit<Confirmed, 'exam'> }> {
  const { run } = result;
  if (!run?.start.lab || !keys.includes(run.start.lab)) throw new RefusalError('start');
  auditPatches(run);
  const start = await stage.start(run.start);
  const lab = await stage.lab(start);
  if (!lab) throw new RefusalError('start');
  const witness = new Witness(lab);
  const transcript = new Transcript(start);
  const simulation = await play(run, { ...stage, start: async () => start }, [witness, transcript, ...others]);
  const { world } = simulation.runtime;
  const verdicts = await lab.grade(world);
  const found = claimsOf(verdicts);
  const differing = Object.keys({ ...found, ...result.verdicts }).filter(
    (goal) => found[goal] !== result.verdicts[goal],
  );
  if (differing.length > 0) throw new RefusalError('verdicts', differing.join(', '));
  if (printOf(simulation.closed()) !== result.worldPrint) throw new RefusalError('world');
  if (sealed(result).seal !== result.seal) throw new RefusalError('edited');
  const confirmed = {
    verdicts,
    score: scoreOf(lab.goals, verdicts),
    elapsed: world.now - start.now,
    steps: transcript.steps,
    birthmark: birthmarkOf(run),
    otherValues: start.lab?.seed !== undefined && run.start.seed !== studentSeed(result.name),
  };
  return { lab, world, confirmed };
}
