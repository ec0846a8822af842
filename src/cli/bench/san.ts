import { packWorld } from '../../engine/persistence/world-file';
import { entryOf } from '../../kernel/records';
import { initiatorScript, mustRun, targetScript } from '../../lab/worlds/san';
import { manyNodes, startWorld } from '../../lab/worlds/worlds';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { Figure } from './figure';
import { timed } from './growth';

const LUNS = 64;
const INITIATORS = 16;
const NODES = Array.from({ length: INITIATORS }, (_, index) => `node${index + 1}`);
/** The smaller SANs have this fraction of the LUNs, or of the initiators. */
const PART = 4;
const EXPONENT_MAX = 1.5;
const HOUR_MS = 3_600_000;

async function exporting(world: World, luns: number): Promise<World> {
  const simulation = Simulation.ofFork(world);
  const disks = Array.from({ length: luns }, (_, index) => `disk${index}`);
  await mustRun(simulation, 'node1', targetScript(disks, '320M', NODES));
  return simulation.world;
}

function loggedIn(world: World, luns: number, initiators: number) {
  return timed(world, async (simulation) => {
    for (const node of NODES.slice(0, initiators)) {
      await mustRun(simulation, node, initiatorScript(node, 'node1'));
      if (Object.keys(entryOf(simulation.world.machines, node)?.devices ?? {}).length !== luns)
        throw new Error(`${node} lacks disks`);
    }
  });
}

const saved = (world: World) => Simulation.ofFork(world).save().length / 1e6;

/** `san` with this many LUNs, and a file system on each. */
async function courseWorld(): Promise<World> {
  const simulation = Simulation.ofFork(await startWorld('san', 1));
  const create =
    'truncate -s 2G /srv/$n.img; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /srv/$n.img';
  await mustRun(simulation, 'node4', `for n in {4..${LUNS}}; do ${create}; done`, 'targetcli saveconfig');
  for (const node of NODES.slice(0, 4)) await mustRun(simulation, node, 'iscsiadm -m session --rescan');
  await mustRun(simulation, 'node1', `for n in {0..${LUNS - 1}}; do mkfs.xfs /dev/disk/by-path/*-lun-$n; done`);
  return simulation.world;
}

/** How the cost of logins grows with LUNs and initiators, and the size of such a world. */
export async function sanBench(): Promise<Figure[]> {
  const empty = await manyNodes(INITIATORS, ['targetcli', 'iscsi-initiator-utils']);
  const [small, large] = [await exporting(empty, LUNS / PART), await exporting(empty, LUNS)];
  // Warms up the JIT compiler.
  await loggedIn(large, LUNS, 2);
  const fewLuns = await loggedIn(small, LUNS / PART, INITIATORS);
  const fewInitiators = await loggedIn(large, LUNS, INITIATORS / PART);
  const all = await loggedIn(large, LUNS, INITIATORS);
  const idle = await timed(all.world, async ({ runtime }) => void (await runtime.run(runtime.world.now + HOUR_MS)));
  const login = (luns: number, initiators: number, value: number) => ({
    name: `${luns} LUNs × ${initiators} initiators log in`,
    unit: 'ms',
    value,
  });
  const growth = (what: string, ms: number) => ({
    name: `logging in grows with ${what} to the power`,
    unit: '',
    value: Math.log(all.ms / ms) / Math.log(PART),
    limit: EXPONENT_MAX,
  });
  return [
    login(LUNS / PART, INITIATORS, fewLuns.ms),
    login(LUNS, INITIATORS / PART, fewInitiators.ms),
    { ...login(LUNS, INITIATORS, all.ms), isCompared: true },
    growth('LUNs', fewLuns.ms),
    growth('initiators', fewInitiators.ms),
    { name: 'an idle hour of that SAN', unit: 'ms', value: idle.ms, isCompared: true },
    {
      name: `the course's world with ${LUNS} LUNs on its 4 nodes, saved`,
      unit: 'MB',
      value: saved(await courseWorld()),
      limit: 5,
    },
    { name: `${INITIATORS} machines without LUNs, saved`, unit: 'MB', value: saved(empty) },
    { name: `${INITIATORS} machines with ${LUNS} LUNs each, saved`, unit: 'MB', value: saved(all.world) },
    { name: 'those exported as a file', unit: 'MB', value: packWorld(all.world).length / 1e6, limit: 5 },
  ];
}
