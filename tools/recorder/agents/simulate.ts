// Runs an agent's trials in the simulator, and says how each cell differs from its recording.
import { notSimulated } from '../../../src/kernel/support';
import { kernelsWorld } from '../../../src/lab/worlds/debian/kernels';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { powerOn } from '../../../src/machine/power';
import { offerDebianPackages } from '../../../src/programs/families';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';
import { type Cell, readCells } from './cells';
import type { Agent } from './states';
import { setupOf, trialsOf } from './trials';

const NODE = 'node1';
const BOOT_MS = 60_000;
const OPTIONS = { limit: 240_000, env: { LANG: 'C.UTF-8' } };

export type Aspect = 'code' | 'reason' | 'left';

export interface Comparison {
  readonly real: Cell;
  readonly simulated: Cell;
  readonly differs: readonly Aspect[];
}

async function preparedWorld(agent: Agent): Promise<World> {
  await offerDebianPackages();
  const simulation = new Simulation(agent.kernel ? kernelsWorld() : await startWorld('recording', 1));
  simulation.runtime.transact((world) => powerOn(world, NODE));
  await simulation.runtime.run(simulation.world.now + BOOT_MS);
  await simulation.command(NODE, setupOf(agent), OPTIONS);
  return simulation.world;
}

/** What the node has reported as not simulated. A terminal shows it at the next prompt. */
const noticesOf = ({ machines }: World): readonly string[] => machines[NODE]?.notices?.settings ?? [];

/** The last one is what Pacemaker shows. Process ids differ from run to run. */
function exitReason({ output }: Cell): string | undefined {
  const reason = [...output.matchAll(/ocf-exit-reason:(.*)/g)].at(-1)?.[1];
  return reason?.replace(/(pid\W{0,2}|\[|^(?=\d+ for ))\d+(?![.\d])/gi, '$1PID').trim();
}

function differences(real: Cell, simulated: Cell): Aspect[] {
  const aspects: Aspect[] = [];
  if (real.rc !== simulated.rc) aspects.push('code');
  if (exitReason(real) !== exitReason(simulated)) aspects.push('reason');
  if (real.left !== simulated.left) aspects.push('left');
  return aspects;
}

export async function compareAgent(agent: Agent): Promise<Comparison[]> {
  const recorded = readCells(agent);
  const world = await preparedWorld(agent);
  const comparisons: Comparison[] = [];

  for (const [name, state] of Object.entries(agent.states)) {
    for (const { arrange, cells } of trialsOf(agent, state)) {
      const simulation = new Simulation(world);
      const { stdout: before } = await simulation.command(NODE, arrange, OPTIONS);

      for (const { action, command } of cells) {
        const real = recorded.find((cell) => cell.state === name && cell.action === action);
        if (!real) throw new Error(`"${name}" has no recording. Run: npm run record:agents -- ${agent.name}`);

        const { status, stdout, stderr } = await simulation.command(NODE, command, OPTIONS);
        const notices = noticesOf(simulation.world).filter((what) => !noticesOf(world).includes(what));
        const output = stderr + notices.map((what) => `${notSimulated(what)}\n`).join('');
        const simulated = { ...real, rc: status, output, before, left: stdout };
        comparisons.push({ real, simulated, differs: differences(real, simulated) });
      }
    }
  }
  return comparisons;
}
