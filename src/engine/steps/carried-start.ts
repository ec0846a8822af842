/** The start of a part that was begun on the student's own machines. */
import type { Lab } from '../../lab/format/model';
import { entered, obstaclesToBegin, obstaclesToLeave } from '../../lab/steps/enter';
import { canFollow } from '../../lab/steps/outline';
import { loadCodeOf } from '../../lab/worlds/store';
import type { World } from '../../world/world';
import { reproduceRun } from '../class/reproduce-run';
import type { Result } from '../class/result';
import type { Run } from '../class/run';
import type { LabPort } from '../ports';
import type { EarlierWork, Start } from '../replay/input-log';
import { ReplayError } from '../replay/player';
import type { Stage } from '../replay/stage';
import { workUpTo } from './earlier-work';
import { endsInMemory, keyOf } from './known-ends';
import { ownStart } from './own-starts';
import { unpackLegs } from './packed-legs';

async function endOf(stage: Stage, earlier: readonly EarlierWork[]): Promise<World> {
  const { ends = endsInMemory } = stage;
  const key = keyOf(earlier);
  const known = ends.get(key);
  if (known) {
    // Another thread may have made it.
    await loadCodeOf(known);
    return known;
  }

  const end = await replayed(stage, earlier);
  ends.set(key, end);
  stage.onPartReplayed?.();
  return end;
}

/** Call when a result's replay has ended in exactly its recorded world, from which the student may have gone on. */
export function keepEnd({ ends = endsInMemory }: Stage, run: Run, result: Result, end: World): void {
  const { worldPrint, verdicts, credits } = result;
  ends.set(keyOf(workUpTo(run, worldPrint, { verdicts, credits })), end);
}

async function replayed(stage: Stage, earlier: readonly EarlierWork[]): Promise<World> {
  const { start: own, legs, worldPrint, outcome } = earlier.at(-1) as EarlierWork;
  const start = { ...own, earlier: earlier.length > 1 ? earlier.slice(0, -1) : undefined };
  const world = await (start.earlier ? carriedStart(stage, start) : stage.start(start));

  const { closed } = await reproduceRun({ start, legs: unpackLegs(legs) }, worldPrint, {
    stage: { ...stage, start: async () => world },
    recorded: outcome,
    settle: true,
    observe: () => ({}),
  });
  return closed;
}

function labIn(port: LabPort | null, world: World): Lab {
  const lab = port?.variantFor?.(world);
  if (!lab) throw new ReplayError('the earlier work is in no known lab');
  return lab;
}

/** Throws ReplayError or RefusalError. `port` is the lab as the grader has it, if that may not be the stage's. */
export async function carriedStart(stage: Stage, start: Start, port?: LabPort): Promise<World> {
  const { earlier = [], lab: id, seed } = start;
  const own = ownStart(start);
  if (earlier.length === 0 || id === null) throw new ReplayError('the earlier work is missing');
  if (!start.shared && earlier.some((work) => work.start.shared)) throw new ReplayError('the earlier work was shared');

  const end = own ?? (await endOf(stage, earlier));
  const inLab = { ...end, lab: { id, reached: {}, seed } };
  const lab = labIn(port ?? (await stage.lab(inLab)), inLab);
  const world = entered(lab, end, seed);
  if (own) return world;

  const left = labIn(await stage.lab(end), end);
  if (!canFollow(left.part, lab.part)) throw new ReplayError(`${lab.id} doesn't follow ${left.id}`);

  const [obstacle] = [...(await obstaclesToLeave(left, lab, end)), ...(await obstaclesToBegin(lab, world))];
  if (obstacle) throw new ReplayError(`${lab.id} couldn't begin (${obstacle.kind}): ${obstacle.goal.en}`);
  return world;
}
