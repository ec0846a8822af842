import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { mustPerform, outputOf, perform } from '../../../src/simulation/scripts/perform';
import { stepsOf } from '../../../src/simulation/scripts/steps';
import { Simulation } from '../../../src/simulation/simulation';

const ORDER = '1 lamp for Kim';

/** Replication breaks, an order is confirmed, and the Primary is off for a minute. The client then reads the orders afresh. */
const STALE_COPY = `
node2# iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I OUTPUT -p tcp --dport 7788 -j DROP
wait# 70
node3# echo '${ORDER}' >> /srv/orders; sync /srv/orders; umount /srv
host# virsh destroy node1
wait# 60
node2# iptables -F
host# virsh domstate node1 | grep running || virsh start node1
wait# 90
node3# mount /dev/sdb /srv; cat /srv/orders`;

async function ordersAfterStaleCopy(change = ''): Promise<string> {
  const catalogue = labCatalogue();
  const start = await labWorld(await catalogue.lab('ha-target'), 1, (id) => catalogue.lab(id));
  const simulation = Simulation.ofFork(start);
  await mustPerform(simulation, stepsOf(`${readFileSync('labs/ha-target/solution.sh', 'utf8')}${change}`));

  let output = '';
  for (const step of stepsOf(STALE_COPY)) output = (await perform(simulation, step)).map(outputOf).join('\n');
  return output;
}

test('the highly available target keeps an order that was confirmed while replication was broken', async () => {
  expect(await ordersAfterStaleCopy()).toBe(`2 chairs for Han\n${ORDER}`);
});

test('without the fencing policy, that order is lost', async () => {
  const withoutPolicy = "node1-2# sed -i 's/resource-and-stonith/dont-care/' /etc/drbd.d/r0.res; drbdadm adjust r0";
  expect(await ordersAfterStaleCopy(withoutPolicy)).toBe('2 chairs for Han');
});
