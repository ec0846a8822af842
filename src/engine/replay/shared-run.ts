import { gzipSync, strToU8 } from 'fflate';
import { RELEASE } from '../../kernel/release';
import { runFormatOf } from '../../kernel/tool-set';
import type { World } from '../../world/world';
import { SHARED_CLUSTER } from '../clusters/names';
import { openWorld } from '../clusters/switching';
import type { Engine } from '../engine';
import { unpackWorld } from '../persistence/world-file';
import type { SimulationFactory } from '../ports';
import type { OpenedRun, SharedRun } from '../protocol';
import { stageWithOwnStart } from '../revisions/own-start';
import { refuseSittingCopy } from '../sittings/access';
import { TimelineBranch } from '../timeline/branch';
import { fingerprint } from './fingerprint';
import { type Branch, type Moment, type Origin, releaseOf } from './input-log';
import { labIdOf } from './lab-stage';
import { type RecordedOutcome, recordOutcome } from './outcome';
import type { ReplayObserver } from './player';
import { differenceOf, reproduce } from './reproduce';
import { stageOf } from './stage-of';
import { readMoment } from './stored-input';

/** The content of a `#run=` link. */
interface RunLink {
  readonly format: 1 | 2;
  readonly moment: Moment;
  /** Fingerprint of the world that the run leads to. */
  readonly print: string;
  /** These two are written since 0.2.0; the outcome only in a lab. */
  readonly release?: string;
  readonly outcome?: RecordedOutcome;
}

const printOf = (world: World) => fingerprint(JSON.stringify(world));

/** The run that led to the present world, as text that fits into an address. */
export async function shareRun(engine: Engine): Promise<SharedRun> {
  refuseSittingCopy(engine.lab);
  const { world, print, moment } = await engine.act(() => ({
    world: engine.world,
    print: printOf(engine.simulation.closed()),
    moment: truncated(engine.timeline.log.moment),
  }));
  const verdicts = await engine.labSession.lab?.grade(world);
  const link: RunLink = {
    format: runFormatOf(world),
    moment,
    print,
    release: RELEASE,
    outcome: verdicts && recordOutcome(verdicts),
  };
  const packed = gzipSync(strToU8(JSON.stringify(link)), { level: 9 });
  return { run: packed.toBase64({ alphabet: 'base64url', omitPadding: true }), print };
}

/** Replays a run and makes its world the present one. A run that cannot be replayed changes nothing. */
export async function openRun(engine: Engine, run: string, factory: SimulationFactory): Promise<OpenedRun> {
  try {
    const link = await read(run);
    const moment = inKnownLab(link.moment, engine);
    const made = await reproduce(moment, {
      stage: stageWithOwnStart(stageOf(engine, factory), moment),
      recorded: link.outcome,
      isRecordedWorld: (world) => printOf(world) === link.print,
      observe: timelineObserver,
    });
    await openWorld(
      engine,
      { source: `run/${fingerprint(run)}`, name: SHARED_CLUSTER },
      { world: made.closed, origin: { from: made.moment }, branch: made.observer.branch, label: 'shared run' },
    );
    return { error: null, print: printOf(made.closed), ...differenceOf(made, releaseOf(link), link.outcome) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error), print: '' };
  }
}

/** Opening a run that can't be read changes nothing, and says why. */
export async function labOfRun(run: string): Promise<string | null> {
  const link = await read(run).catch(() => undefined);
  return link ? labAt(link.moment.branch.origin) : null;
}

function labAt(origin: Origin): string | null {
  if ('from' in origin) return labAt(origin.from.branch.origin);
  return 'world' in origin ? (origin.world.lab?.id ?? null) : origin.start.lab;
}

function timelineObserver(): ReplayObserver & { readonly branch: TimelineBranch } {
  const branch = new TimelineBranch();
  return { branch, onSimulation: ({ runtime }) => branch.continueWith(runtime) };
}

/** The same run, marked as shared, in a lab that this engine has. An imported lab gets a new key with every edit, even of its text. */
function inKnownLab(moment: Moment, engine: Engine): Moment {
  const known = (key: string) => {
    const keys = engine.labSession.catalogue.labs.map(({ id }) => id).filter((id) => labIdOf(id) === labIdOf(key));
    const found = [key, engine.lab].find((id) => id !== null && keys.includes(id)) ?? keys.at(-1);
    if (!found) throw new Error(`the lab ${labIdOf(key)} has to be opened first`);
    return found;
  };
  const moved = (origin: Origin): Origin => {
    if ('from' in origin) return { ...origin, from: inKnownLab(origin.from, engine) };
    if ('world' in origin || origin.start.lab === null) return origin;
    return { start: { ...origin.start, lab: known(origin.start.lab), shared: true } };
  };
  return { ...moment, branch: { ...moment.branch, origin: moved(moment.branch.origin) } };
}

/** A moment without the entries that came after it. */
function truncated(moment: Moment): Moment {
  const { branch, entries } = moment;
  const { origin } = branch;
  const short: Branch = {
    ...branch,
    origin: 'from' in origin ? { ...origin, from: truncated(origin.from) } : origin,
    entries: branch.entries.slice(0, entries),
  };
  return { ...moment, branch: short };
}

async function read(run: string): Promise<RunLink> {
  const link = JSON.parse(await unpackWorld(Uint8Array.fromBase64(run, { alphabet: 'base64url' }))) as RunLink;
  if (link.format !== 1 && link.format !== 2) throw new Error('it needs a newer release of Quorate');
  return { ...link, moment: readMoment(link.moment) };
}
