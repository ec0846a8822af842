import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import { isFinishedExam, WITHHELD } from '../../lab/grading/display';
import { bestAttempt, improves, scaledTo } from '../../lab/grading/grade';
import { type Score, scoreOf } from '../../lab/grading/score';
import type { Engine } from '../engine';
import { followTiles } from '../exam/follow-tiles';
import { modeOf } from '../labs/attempt';
import { examineeOf } from '../persistence/marks';
import { labIdOf } from '../replay/lab-stage';
import type { ReplayObserver } from '../replay/player';
import type { Stage } from '../replay/stage';
import { onStart, ownStartOf } from '../revisions/own-start';
import { refuseSittingCopy } from '../sittings/access';
import { noteHandedIn } from '../steps/handed-in';
import { isSlides, partNamed } from '../steps/whereabouts';
import { codeOf } from './code';
import { orRefused, type Refusal } from './refusal';
import { watchdog } from './reproduce-run';
import { type Result, sealed, withTest } from './result';
import { compacted, runOf } from './run';
import { verify } from './verify';
import { resultsOf } from './work-results';

export type ExamState = 'running' | 'finished';

export interface HandedIn {
  readonly lab: string;
  readonly file: string;
  readonly code: string;
  readonly score: Score;
  /** Absent unless the lab is an exam. */
  readonly exam?: ExamState;
  /** What the instructor's page is going to say against it. */
  readonly refused: Refusal | null;
}

/** The work as a result for one revision of its lab. */
interface Candidate {
  readonly result: Result;
  readonly files: LabFiles;
  readonly score: Score;
  readonly exam?: ExamState;
}

/** The present work as a result. With `rehearsed` it is replayed here first, which also makes it shorter. */
export async function handIn(
  engine: Engine,
  stage: Stage,
  name: string,
  rehearsed: boolean,
  sender?: string,
): Promise<HandedIn> {
  refuseSittingCopy(engine.lab);
  if (isSlides(stage.labs.labs, engine.lab)) throw new Error('slides have no result');
  const candidates = await candidatesOf(engine, stage, name, sender);
  const [best] = candidates as [Candidate];
  const { run, lab } = best.result;
  if (!run?.start.lab || labIdOf(run.start.lab) !== lab) return handed(best, { reason: 'start', about: '' });
  if (run.start.shared) return handed(best, { reason: 'shared', about: '' });
  // An LMS has little room, and gets a running exam too often for a rehearsal.
  if (!rehearsed) return handed(best.exam === 'running' ? shortened(best) : best, null);
  const limit = watchdog();
  const failed: HandedIn[] = [];
  for (const candidate of candidates) {
    const outcome = await rehearse(candidate, stage, limit);
    if (!outcome.refused || outcome.refused.reason === 'time') return outcome;
    failed.push(outcome);
  }
  return failed[0] as HandedIn;
}

const shortened = ({ result, ...rest }: Candidate): Candidate => ({
  ...rest,
  result: sealed({ ...result, run: result.run && compacted(result.run) }),
});

const handed = ({ result, score, exam }: Candidate, refused: Refusal | null): HandedIn => ({
  lab: result.lab,
  file: `${JSON.stringify(result)}\n`,
  code: codeOf(result),
  score,
  exam,
  refused,
});

/** The one with the better grade comes first. */
async function candidatesOf(engine: Engine, stage: Stage, name: string, sender?: string): Promise<Candidate[]> {
  await engine.goalsLatched();
  const { world, closed, moment, log } = await engine.act(() => ({
    log: engine.timeline.log,
    world: engine.world,
    closed: engine.simulation.closed(),
    moment: engine.timeline.log.moment,
  }));
  const run = runOf(moment);
  if (partNamed(stage.labs.labs, engine.lab)) noteHandedIn({ running: world, closed, moment });
  const { withheld, endsAt } = engine.examClock;
  if (withheld && world.lab?.handedIn) throw new Error(WITHHELD[withheld][engine.language]);
  const candidates: Candidate[] = [];
  const start = run ? await ownStartOf(stage, run) : undefined;
  const current = await stage.lab(world);
  const { of } = scoreOf(current?.goals ?? [], [], current?.trials);
  const gaveUp = entryOf(engine.persistence.progress.marks, engine.lab ?? '')?.gaveUp;
  const { progress, learner } = engine.persistence;
  const sittings = progress.sittings(world.lab?.id ?? '', examineeOf(learner, world));
  const work = { world, closed, run, mode: modeOf(engine), gaveUp, sittings, endsAt };
  const isFinished = isFinishedExam(current?.display?.(world) ?? null);
  const examState = isFinished ? 'finished' : endsAt === undefined ? undefined : 'running';
  for (const { result, files, lab, verdicts } of await resultsOf(work, stage, { name, sender })) {
    const isExamDue = lab.trials?.length && scoreOf(lab.goals, verdicts).passed;
    const { board, follow } = followTiles(lab, world);
    const exam = isExamDue ? await lab.exam(world, follow) : null;
    const score = scoreOf(lab.goals, verdicts, lab.trials, exam, lab.passMark);
    const tested = exam ? withTest(result, exam) : result;
    candidates.push({ result: tested, files: onStart(files, start), score: scaledTo(score, of), exam: examState });

    // The test that completes the lab for the instructor completes it for the student too.
    const shown = scoreOf(lab.goals, verdicts, lab.trials, engine.persistence.exam, lab.passMark);
    const isOnScreen = lab === engine.labSession.lab && log === engine.timeline.log;
    if (exam && isOnScreen && score.passed && improves(score, shown)) {
      engine.labSession.board = board;
      engine.recordExam({ ...exam, tiles: board.tiles });
    }
  }
  const best = bestAttempt(candidates, ({ score }) => score);
  return best ? [{ ...best.attempt, score: best.grade }, ...candidates.filter((each) => each !== best.attempt)] : [];
}

/** Prefers the compacted log, unless only the complete one replays exactly. */
async function rehearse(whole: Candidate, stage: Stage, limit: ReplayObserver): Promise<HandedIn> {
  const { files } = whole;
  const short = shortened(whole);
  const attempt = (candidate: Candidate) =>
    orRefused(() => verify(candidate.result, files, stage, { watchdog: limit }));
  // The next part has the complete log as its earlier work, and a grader should recognise it.
  if (partNamed(stage.labs.labs, whole.result.lab)) {
    const outcome = await attempt(whole);
    return handed(whole, 'refused' in outcome ? outcome.refused : null);
  }

  const first = await attempt(short);
  const isVerified = !('refused' in first);
  if (isVerified && first.isExact) return handed(short, null);
  const second = await attempt(whole);
  if (!('refused' in second)) return handed(second.isExact || !isVerified ? whole : short, null);
  return isVerified ? handed(short, null) : handed(whole, second.refused);
}
