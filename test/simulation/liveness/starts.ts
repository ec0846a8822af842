/** The healthy clusters on which walks begin. */
import { BASE_IDS, BASES, type BaseId } from '../../../src/drills/bases';
import { BASE_SCRIPTS } from '../../../src/drills/history';
import { siteOf } from '../../../src/drills/site';
import { stepsOf } from '../../../src/drills/steps';
import { declaredWorld } from '../../../src/lab/worlds/declared-world';
import { CLUSTER_IDS } from '../../../src/lab/worlds/practice-clusters';
import { storedWorld } from '../../../src/lab/worlds/store';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import { withToolSet } from '../../../src/simulation/tool-set';
import type { ToolSetName } from '../../../src/world/tool-set';
import type { World } from '../../../src/world/world';
import { NODES, SETUP } from '../../conformance/walks/outcome';
import { type Command, mustRun, play, powerUp } from '../driver';

export interface Start {
  readonly name: string;
  readonly tools: ToolSetName;
}

const SETTLE_MS = 60_000;

function built(base: World, commands: readonly Command[]): Promise<World> {
  return storedWorld({ builder: 'lab-world', inputs: { base, commands } }, async () => {
    const simulation = new Simulation(base);
    for (const { node, cmd } of commands) await mustRun(simulation, node, cmd);
    await simulation.runtime.run(simulation.world.now + SETTLE_MS);
    return simulation.closed();
  });
}

async function drillBase(id: BaseId): Promise<World> {
  const site = siteOf(1, BASES[id]);
  const script = BASES[id].scripts.flatMap((name) => BASE_SCRIPTS[name] ?? []).join('\n');
  const commands = stepsOf(script, site).map(({ machine, command }) => ({ node: machine, cmd: command }));
  return built(await declaredWorld('ready', site.topology, 1), commands);
}

/** The recorder can build this cluster too, so what is found on it can be tried on the real tools. */
async function recordedCluster(): Promise<World> {
  const booted = await play(await startWorld('recording', 1), powerUp(NODES, 30));
  const commands = [
    ...SETUP,
    'pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group web',
    'pcs resource create app ocf:pacemaker:Dummy --group web',
    'pcs resource create db ocf:pacemaker:Stateful promotable',
  ];
  return built(
    booted.closed(),
    commands.map((cmd) => ({ node: 'node1', cmd })),
  );
}

const BUILDERS = new Map<string, () => Promise<World>>([
  ...CLUSTER_IDS.map((id) => [`after-practice-${id}`, () => startWorld(`after-practice-${id}`, 1)] as const),
  ...BASE_IDS.map((id) => [`drill-${id}`, () => drillBase(id)] as const),
  ['recorded', recordedCluster],
]);

export const STARTS: readonly Start[] = (['course', 'current'] as const).flatMap((tools) =>
  [...BUILDERS.keys()].map((name) => ({ name, tools })),
);

const worlds = new Map<string, Promise<World>>();

export async function worldOf({ name, tools }: Start): Promise<World> {
  const world = worlds.get(name) ?? BUILDERS.get(name)?.();
  if (!world) throw new Error(`there is no start "${name}"`);
  worlds.set(name, world);
  return withToolSet(await world, tools);
}
