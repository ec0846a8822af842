/** Clusters with customers, for the tests in this folder. */
import { expect } from 'vitest';
import { attachCustomers, startCustomers } from '../../../src/analysis/orders/customers';
import { memoize } from '../../../src/kernel/memoize';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { mustPerform, perform } from '../../../src/simulation/scripts/perform';
import { isCommand, stepsOf } from '../../../src/simulation/scripts/steps';
import { Simulation } from '../../../src/simulation/simulation';
import type { OrderState, OrdersView } from '../../../src/views/orders/order-view';
import { ordersOf } from '../../../src/views/orders/orders';
import type { World } from '../../../src/world/world';

const FENCE = 'fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2';

/** Each has two nodes and fencing. */
const CLUSTERS = {
  drbd: {
    world: 'after-mirror-service',
    setup: `node1# rm /var/www/html/orders/1001; sync
node1-2# sed -i '/^resource/a net { fencing resource-and-stonith; } handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res; drbdadm adjust r0`,
  },
  lun: {
    world: 'san',
    setup: `node1-2# dnf -y install fence-agents-virsh
node1# pcs host auth -u hacluster -p centos node1 node2; pcs cluster setup duo node1 node2 --enable --start --wait=120
node1# pcs stonith create fence ${FENCE} pcmk_delay_base='node1:5s;node2:0s'; mkfs.xfs -q /dev/sdb
node1# pcs resource create fs Filesystem device=/dev/sdb directory=/srv/shop fstype=xfs --wait`,
  },
  postgres: { world: 'after-replicated-db', setup: '' },
};

export type Kind = keyof typeof CLUSTERS;
export const KINDS = Object.keys(CLUSTERS) as Kind[];

export const CUT = 'fault# {kind: link, from: node1, to: node2, cut: true}';
export const HEAL = 'fault# {kind: heal}';
export const UNFENCE = `node1# pcs property set stonith-enabled=false
node1-2# [ -f /etc/drbd.d/r0.res ] && sed -i /fencing/d /etc/drbd.d/r0.res && drbdadm adjust r0`;

export const clusterOf = memoize(async (kind: Kind): Promise<World> => {
  const simulation = Simulation.ofFork(await startWorld(CLUSTERS[kind].world, 1));
  await mustPerform(simulation, stepsOf(CLUSTERS[kind].setup));
  return simulation.world;
});

/** Performs a script, and records its commands in the history as a terminal does. */
export async function type(simulation: Simulation, script: string): Promise<void> {
  const { runtime } = simulation;
  for (const step of stepsOf(script)) {
    if (!isCommand(step)) {
      await perform(simulation, step);
      continue;
    }

    for (const machine of step.machines.filter((name) => simulation.world.machines[name]?.power === 'running')) {
      let isDone = false;
      runtime.spawn('typist', async () => {
        runtime.begin('command.typed', machine, { line: step.command });
        void simulation.command(machine, step.command, { drive: false, limit: 200_000 }).finally(() => {
          isDone = true;
        });
      });
      await runtime.run(Number.POSITIVE_INFINITY, () => isDone);
    }
  }
}

export async function openShop(world: World, script = 'wait# 10'): Promise<Simulation> {
  const simulation = Simulation.ofFork(world);
  await simulation.runtime.run(world.now);

  expect(startCustomers(simulation.runtime)).toBeUndefined();
  attachCustomers(simulation.runtime);

  await type(simulation, script);
  return simulation;
}

export const viewOf = ({ world }: Simulation) => ordersOf(world) as OrdersView;

export const idsIn = ({ orders }: OrdersView, state: OrderState): string[] =>
  orders.filter((order) => order.state === state).map(({ id }) => id);
