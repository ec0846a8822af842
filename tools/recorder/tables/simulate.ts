// Plays a sheet's rows in the simulator.
import { playScenario } from '../../../src/conformance/cluster-replay';
import { parseScenario } from '../../../src/conformance/scenario';
import { notSimulated } from '../../../src/kernel/support';
import { kernelsWorld } from '../../../src/lab/worlds/debian/kernels';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { offerDebianPackages } from '../../../src/programs/families';
import type { World } from '../../../src/world/world';
import type { Sight } from './runs';
import { setupLines, trialLines } from './scripts';
import { looksOf, type Row, type Sheet } from './sheets';

export interface SimulatedRun {
  readonly sights: readonly Sight[];
  /** What the row's commands and nodes reported as not simulated. */
  readonly limits: readonly string[];
}

const play = (world: World, lines: readonly string[]) => playScenario(world, parseScenario(lines.join('\n')));

export async function preparedWorld(sheet: Sheet): Promise<World> {
  await offerDebianPackages();
  const start = sheet.kernels && !sheet.world ? kernelsWorld() : await startWorld(sheet.world ?? 'recording', 1);
  return (await play(start, setupLines('simulated', sheet))).world;
}

/** A terminal shows these at the next prompt. */
const noticesOf = ({ machines }: World): string[] =>
  Object.values(machines).flatMap(({ notices }) => (notices?.settings ?? []).map((what) => notSimulated(what)));

export async function simulateRow(sheet: Sheet, row: Row, prepared: World): Promise<SimulatedRun> {
  const { world, steps } = await play(prepared, trialLines('simulated', sheet, row));

  const said = steps.flatMap(({ stdout, stderr }) => `${stdout}${stderr}`.match(/^.*not simulated.*$/gm) ?? []);
  const noticed = noticesOf(world).filter((notice) => !noticesOf(prepared).includes(notice));

  // A background step may end between two looks, so they are searched for, from the last one back.
  const left = [...steps];
  const sights = looksOf(sheet, row)
    .toReversed()
    .map(({ name, node, run }): Sight => {
      const at = left.findLastIndex((each) => each.node === node && each.cmd === run);
      const step = left[at];
      if (!step) throw new Error(`${sheet.id}:${row.name}: the look ${name} was not taken on ${node}`);

      left.splice(at);
      return { look: name, node, rc: step.rc, output: step.stdout + step.stderr };
    });
  return { sights: sights.toReversed(), limits: [...new Set([...said, ...noticed])] };
}
