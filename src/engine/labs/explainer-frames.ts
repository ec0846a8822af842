import { entriesBetween, runExplainer } from '../../lab/course/run';
import type { Explainer } from '../../lab/course/schema';
import type { Step } from '../../lab/course/steps';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { disksOf } from '../views/disks';
import { Projector } from '../views/projector';
import { resourcesOf } from '../views/resources';
import { diffViews, EMPTY_VIEW, type PublicView } from '../views/view';

/** A moment of an explainer in which there is something new to see or to read. */
export interface Frame {
  readonly elapsed: Millis;
  readonly view: PublicView;
  readonly entries: readonly HistoryEntry[];
  readonly step?: Step;
  readonly output?: string;
}

export interface Film {
  readonly frames: readonly Frame[];
  readonly reading: string;
}

export interface FilmOrder {
  readonly explainer: Explainer;
  readonly knob: string;
}

export type FilmAnswer = { readonly film: Film } | { readonly error: string };

/** Daemons' messages follow each other within ms: without an entry in the history, only what stands for so long is looked at. */
const STANDING_MS = 200;

export async function filmOf({ explainer, knob }: FilmOrder): Promise<Film> {
  const { moments, reading } = await runExplainer(explainer, knob);
  const projector = new Projector(() => {});
  const start = moments[0].world;
  const frames: Frame[] = [];
  let before = start;
  for (const [at, { world, step, output }] of moments.entries()) {
    const entries = entriesBetween(before, world);
    const next = moments[at + 1];
    const tells = at === 0 || !next || entries.length > 0 || step || output;
    before = world;
    if (!tells && next.world.now - world.now < STANDING_MS) continue;
    const former = frames.at(-1)?.view ?? null;
    const view = pictureOf(world, projector);
    // The same picture is the same object, also after it was posted.
    const same = diffViews(former, view) ? null : former;
    if (tells || !same) frames.push({ elapsed: world.now - start.now, view: same ?? view, entries, step, output });
  }
  return { frames, reading };
}

function pictureOf(world: World, projector: Projector): PublicView {
  const machines = projector.machines(world);
  return {
    ...EMPTY_VIEW,
    machines,
    networks: projector.networks(world),
    ...resourcesOf(world, machines),
    disks: disksOf(world),
    faults: projector.faults(world),
  };
}

/** Answers an order on the port that came with it. */
export async function serveFilm({ data, ports: [port] }: MessageEvent<FilmOrder>): Promise<void> {
  const answer: FilmAnswer = await filmOf(data).then(
    (film) => ({ film }),
    (error: Error) => ({ error: error.message }),
  );
  port?.postMessage(answer);
}
