import { expect, test } from 'vitest';
import { mustPerform } from '../../../src/simulation/scripts/perform';
import { stepsOf } from '../../../src/simulation/scripts/steps';
import { Simulation } from '../../../src/simulation/simulation';
import { clusterOf, openShop, type, viewOf } from './shop';

const INSTALL = `node1-2# dnf -y install httpd; firewall-cmd --add-service=http; echo shop > /var/www/html/index.html
node1# pcs resource defaults update resource-stickiness=100`;
const WEB = 'pcs resource create web systemd:httpd';
const VIP = 'pcs resource create vip IPaddr2 ip=192.168.122.77';
const beside = (one: string, other: string) => `pcs constraint colocation add ${one} with ${other}`;
const onNode1 = (id: string) => `pcs constraint location ${id} prefers node1`;

const DESIGNS = {
  'a group beside the mount': [`${VIP} --group front`, `${WEB} --group front`, beside('front', 'fs')],
  'a chain of colocations': [VIP, WEB, beside('vip', 'fs'), beside('web', 'vip')],
  'the mount beside the server': [WEB, beside('fs', 'web')],
  'no colocation': [WEB, onNode1('fs'), onNode1('web')],
};

const OUTAGES = {
  disabled: ['pcs resource disable web', 'pcs resource enable web'],
  banned: ['pcs resource ban web node1; pcs resource ban web node2', 'pcs resource clear web'],
};

test.each(Object.entries(DESIGNS))('with %s, no order arrives while the web server is down', async (_, commands) => {
  const cluster = Simulation.ofFork(await clusterOf('lun'));
  await mustPerform(cluster, stepsOf(`${INSTALL}\nnode1# ${commands.join(' && ')}\nwait# 30`));

  for (const [stop, start] of Object.values(OUTAGES)) {
    const shop = await openShop(cluster.world, `wait# 10\nnode1# ${stop}\nwait# 10`);
    const { confirmed } = viewOf(shop).costs;
    expect(confirmed).toBeGreaterThan(2);

    await type(shop, 'wait# 30');
    expect(viewOf(shop).costs).toMatchObject({ confirmed, isWaiting: true });

    await type(shop, `node1# ${start}\nwait# 30`);
    expect(viewOf(shop).costs.confirmed).toBeGreaterThan(confirmed);
  }
});
