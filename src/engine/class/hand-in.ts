import { labPrint } from '../../lab/format/files';
import { type Score, scoreOf } from '../../lab/grading/score';
import type { Engine } from '../engine';
import type { Stage } from '../replay/replay';
import { confirm } from './check';
import { codeOf, readAs } from './code';
import { play, timekeeper } from './play';
import { orRefused, type Refusal } from './refusal';
import { claimsOf, labIdOf, NAME_MAX, printOf, type Result, resultSchema, sealed } from './result';
import { birthmarkOf, hurried, momentOf, runOf } from './run';

export interface HandedIn {
  readonly lab: string;
  readonly file: string;
  readonly code: string;
  readonly score: Score;
  /** What the instructor's page is going to say against it. */
  readonly refused: Refusal | null;
}

/** The present work as a result. `rehearsed`: it is played again here first, which also makes it shorter. */
export async function handIn(engine: Engine, stage: Stage, name: string, rehearsed: boolean): Promise<HandedIn> {
  const { world, closed, run } = await engine.act(() => ({
    world: engine.world,
    closed: engine.simulation.closed(),
    run: runOf(engine.timeline.log.moment),
  }));
  const lab = await stage.lab(world);
  if (!lab) throw new Error('no lab is open');
  const verdicts = await lab.grade(world);
  const whole = sealed({
    quorate: 'result',
    format: 1,
    name: name.trim().normalize('NFC').slice(0, NAME_MAX),
    date: new Date().toISOString(),
    lab: labIdOf(lab.id),
    labPrint: labPrint((await stage.labs.files?.(lab.id)) ?? {}),
    verdicts: claimsOf(verdicts),
    worldPrint: printOf(closed),
    run,
  });
  const handed = (result: Result, refused: Refusal | null): HandedIn => ({
    lab: result.lab,
    file: `${JSON.stringify(result)}\n`,
    code: codeOf(result),
    score: scoreOf(lab.goals, verdicts),
    refused,
  });
  if (run?.start.lab !== lab.id) return handed(whole, { reason: 'start', about: '' });
  if (!rehearsed) return handed(whole, null);
  const clock = timekeeper();
  const rehearse = async (result: Result) => {
    const outcome = await orRefused(() => confirm(result, [lab.id], stage, clock));
    return handed(result, 'refused' in outcome ? outcome.refused : null);
  };
  const short = await rehearse(sealed({ ...whole, run: hurried(run) }));
  return short.refused ? rehearse(whole) : short;
}

/** Goes on with a result of the open lab that was made elsewhere, unless something was typed here. Throws RefusalError. */
export async function resume(engine: Engine, stage: Stage, code: string): Promise<void> {
  const { run } = readAs(resultSchema, code);
  const here = await engine.act(() => runOf(engine.timeline.log.moment));
  if (!run || run.start.lab !== engine.lab || !here || birthmarkOf(here) !== null) return;
  const simulation = await play(run, stage, [timekeeper()]);
  await engine.replace(simulation.closed(), 'shared run', { from: momentOf(run) });
}
