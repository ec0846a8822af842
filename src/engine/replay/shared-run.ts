import { gzipSync, strToU8 } from 'fflate';
import type { Engine } from '../engine';
import type { LabSession } from '../labs/lab-session';
import { unpackWorld } from '../persistence/world-file';
import type { SimulationFactory } from '../ports';
import type { SharedRun } from '../protocol';
import { TimelineBranch } from '../timeline/branch';
import type { StartWorlds } from '../worlds/start-worlds';
import { fingerprint } from './fingerprint';
import type { Branch, Moment } from './input-log';
import { replay, type Stage } from './replay';

interface Letter {
  readonly format: 1;
  readonly moment: Moment;
  /** Of the world that it leads to. */
  readonly print: string;
}

/** The way to the present world as text that fits into an address. */
export function shareRun(engine: Engine): Promise<SharedRun> {
  return engine.act(() => {
    const print = fingerprint(JSON.stringify(engine.simulation.closed()));
    const letter: Letter = { format: 1, moment: cut(engine.timeline.log.moment), print };
    return { run: toText(gzipSync(strToU8(JSON.stringify(letter)), { level: 9 })), print };
  });
}

/** Plays a run again and puts its world in place; a run that ends in another world changes nothing. */
export async function openRun(
  engine: Engine,
  run: string,
  factory: SimulationFactory,
): Promise<{ error: string | null; print: string }> {
  try {
    const { moment, print } = await read(run);
    const branch = new TimelineBranch();
    const simulation = await replay(moment, {
      ...stageOf(engine, factory),
      follow: ({ runtime }) => branch.continueWith(runtime),
    });
    const world = simulation.closed();
    if (fingerprint(JSON.stringify(world)) !== print)
      throw new Error('this release of Quorate plays the run differently');
    await engine.replace(world, 'shared run', { from: moment }, branch);
    return { error: null, print };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error), print: '' };
  }
}

/** Without what was done after it. */
function cut(moment: Moment): Moment {
  const { branch, entries } = moment;
  const { origin } = branch;
  const short: Branch = {
    origin: 'from' in origin ? { ...origin, from: cut(origin.from) } : origin,
    entries: branch.entries.slice(0, entries),
  };
  return { ...moment, branch: short };
}

async function read(run: string): Promise<Letter> {
  const letter = JSON.parse(await unpackWorld(toBytes(run))) as Letter;
  if (letter.format !== 1) throw new Error('it comes from another release of Quorate');
  return letter;
}

function toText(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

function toBytes(text: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) => character.charCodeAt(0));
}

/** An engine's own worlds and labs, for a replay beside its present. */
export function stageOf(
  { startWorlds, labSession }: { startWorlds: StartWorlds; labSession: Pick<LabSession, 'catalogue' | 'load'> },
  factory: SimulationFactory,
): Stage {
  return {
    factory,
    labs: labSession.catalogue,
    start: (start) => startWorlds.make(start),
    lab: async ({ lab }) =>
      lab && labSession.catalogue.labs.some(({ id }) => id === lab.id) ? labSession.load(lab.id) : null,
  };
}
