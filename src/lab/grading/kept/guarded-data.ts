/** A guard that reads one file of a service's data stands for all of that data. */
import { documentRootsOf } from '../../../servers/clients/site-map';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Goal, Lab } from '../../format/model';
import { lossText, lostFiles, mountPointsIn } from './files';

const sourceOf = (goals: readonly Goal[]): string =>
  goals
    .flatMap(({ checks }) => checks)
    .map(({ expression, probe, behaviour }) => expression ?? probe?.run ?? JSON.stringify(behaviour?.state))
    .join('\n');

export function dataDirectories(world: World): string[] {
  const roots = Object.values(world.machines).flatMap((server) =>
    server.network.sockets.flatMap((socket) => documentRootsOf({ server, socket })),
  );
  return [...new Set([...mountPointsIn(world), ...roots])];
}

/** `setup` gives the world with the data, and those after each of the lab's own faults. It may have to build them. */
export async function guardedDataLoss(
  { goals }: Lab,
  world: World,
  setup: () => Promise<readonly [World, ...World[]]>,
): Promise<Translated | undefined> {
  const guarded = sourceOf(goals.filter(({ guard }) => guard));
  const asked = sourceOf(goals.filter(({ guard }) => !guard)).split(/[^\p{L}\w./-]+/u);
  for (const directory of dataDirectories(world).filter((each) => guarded.includes(`${each}/`))) {
    const [start, ...faulty] = await setup();
    const planted = faulty.flatMap((stage) => lostFiles(start, stage, directory)).map(({ path }) => path);
    // A file or table that a task is about may have to change.
    const lost = lostFiles(start, world, directory).find(
      ({ path, table }) => !planted.includes(path) && !asked.includes(table ?? path),
    );
    if (lost) return lossText(lost);
  }
  return undefined;
}
