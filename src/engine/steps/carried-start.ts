/** The start of a part that was begun on the student's own machines. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Lab } from '../../lab/format/model';
import { canFollow, entered, obstaclesToBegin, obstaclesToLeave } from '../../lab/steps/enter';
import type { World } from '../../world/world';
import { reproduceRun } from '../class/reproduce-run';
import type { EarlierWork, Run } from '../class/run';
import type { LabPort } from '../ports';
import type { Start } from '../replay/input-log';
import { ReplayError } from '../replay/player';
import type { Stage } from '../replay/stage';
import { ownStart } from './own-starts';

/** Each is several megabytes. */
const ENDS_KEPT = 8;

/** Where earlier work has led, by its hash. A student's next result has the same earlier work, and a little more. */
const ends = new Map<string, World>();

async function endOf(stage: Stage, earlier: readonly EarlierWork[]): Promise<World> {
  // Another student must not be able to make up input with the same key.
  const key = bytesToHex(sha256(utf8ToBytes(JSON.stringify(earlier))));
  const end = ends.get(key) ?? (await replayed(stage, earlier));

  ends.delete(key);
  ends.set(key, end);
  for (const oldest of [...ends.keys()].slice(0, -ENDS_KEPT)) ends.delete(oldest);
  return end;
}

async function replayed(stage: Stage, earlier: readonly EarlierWork[]): Promise<World> {
  const { run, worldPrint, outcome } = earlier.at(-1) as EarlierWork;
  const before = earlier.slice(0, -1);
  const whole: Run = { ...run, start: { ...run.start, ...(before.length > 0 && { earlier: before }) } };

  const made = await reproduceRun(whole, worldPrint, { stage, recorded: outcome, settle: true, observe: () => ({}) });
  return made.closed;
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
  if (!start.shared && earlier.some(({ run }) => run.start.shared))
    throw new ReplayError('the earlier work was shared');

  const end = own ?? (await endOf(stage, earlier));
  const inLab = { ...end, lab: { id, reached: {}, seed } };
  const lab = labIn(port ?? (await stage.lab(inLab)), inLab);
  const world = entered(lab, end, seed);
  if (own) return world;

  const left = labIn(await stage.lab(end), end);
  if (!canFollow(left, lab)) throw new ReplayError(`${lab.id} doesn't follow ${left.id}`);

  const [obstacle] = [...(await obstaclesToLeave(left, lab, end)), ...(await obstaclesToBegin(lab, world))];
  if (obstacle) throw new ReplayError(`${lab.id} couldn't begin (${obstacle.kind}): ${obstacle.goal.en}`);
  return world;
}
