import { injectFault } from '../../src/faults/inject';
import { repairsOf } from '../../src/faults/standing';
import type { Simulation } from '../../src/simulation/simulation';

const guestsOf = ({ world }: Simulation) =>
  Object.values(world.machines).filter(({ kind, power }) => kind === 'guest' && power === 'running');

/** Resources and units may come back on another node, so they are listed without theirs. */
export async function running(simulation: Simulation): Promise<string[]> {
  const found = new Set<string>();
  for (const { name, units, corosync } of guestsOf(simulation)) {
    found.add(`machine ${name}`);
    for (const [unit, { active }] of Object.entries(units))
      if (active === 'active' && !/^(session|user)\b/.test(unit)) found.add(`unit ${unit}`);
    if (!corosync) continue;
    const { stdout } = await simulation.command(name, 'crm_mon -1 --output-as=xml');
    for (const [, node] of stdout.matchAll(/<node name="([^"]+)"[^>]* online="true"/g)) found.add(`node ${node}`);
    // Pacemaker doesn't start what is unmanaged.
    const resources = /<resource id="([^"]+)"[^>]* role="(Started|Promoted|Unpromoted)"[^>]* managed="true"/g;
    for (const [, id, role] of stdout.matchAll(resources)) found.add(`resource ${id} ${role}`);
  }
  return [...found];
}

/** Turns every guest off and on again, servers before nodes, and gives what ran before and no longer does. */
export async function lostInRestart(simulation: Simulation): Promise<string[]> {
  const before = await running(simulation);
  const guests = guestsOf(simulation);
  const nodes = guests.filter(({ corosync }) => corosync);
  const wait = (seconds: number) => simulation.runtime.run(simulation.world.now + seconds * 1000);
  const virsh = async (verb: string, machines: typeof guests) => {
    for (const { name } of machines) {
      const { status, stderr } = await simulation.command('host', `virsh ${verb} ${name}`);
      if (status !== 0) throw new Error(stderr);
    }
  };
  if (guests.length === 0) throw new Error('no guest is running');
  for (const { name } of guests) await simulation.command(name, 'sync');
  await virsh('destroy', guests);
  // A link that was saved cut would keep its node out, whichever release opens the world.
  for (const repair of repairsOf(simulation.world))
    if (repair.kind !== 'power') simulation.runtime.transact((world) => injectFault(world, repair));
  await virsh(
    'start',
    guests.filter((guest) => !nodes.includes(guest)),
  );
  await wait(30);
  await virsh('start', nodes);
  await wait(40);
  for (const { name } of nodes) await simulation.command(name, 'pcs cluster start');
  await wait(120);
  const after = await running(simulation);
  return before.filter((each) => !after.includes(each));
}
