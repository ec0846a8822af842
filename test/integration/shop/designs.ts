/** The designs of the lab Keep the shop open, for the tests of its customers. */
import { readFileSync } from 'node:fs';
import { placeOrders, startOrdering } from '../../../src/analysis/shop/customers';
import { memoize } from '../../../src/kernel/memoize';
import { mustPerform } from '../../../src/simulation/scripts/perform';
import { stepsOf } from '../../../src/simulation/scripts/steps';
import { Simulation } from '../../../src/simulation/simulation';
import type { Shop } from '../../../src/world/shop';
import type { World } from '../../../src/world/world';
import { courseLab } from '../changes/attempt';

export const SHOP: Shop = {
  order: 'http://192.168.90.200/',
  form: 'item=ORDER',
  list: 'http://192.168.90.200/',
  earlier: ['1001-tea', '1002-rice', '1003-soap'],
};

const ROUND_MS = 4000;

const solution = (name: string) => readFileSync(`labs/keep-shop-open/${name}.sh`, 'utf8');

/** The page of a shop that keeps its orders in a file. */
const filePage = (path: string) => `cat > /var/www/html/index.php <<'END'
<?php
if (isset($_POST['item'])) {
  if (file_put_contents('${path}', $_POST['item'] . "\\n", FILE_APPEND)) echo $_POST['item'];
} else echo file_get_contents('${path}');
END`;

const DESIGNS = {
  server: '',
  file: `node1# echo 1001-tea 1002-rice 1003-soap > /var/www/orders; chown apache /var/www/orders
node1# chcon -t httpd_sys_rw_content_t /var/www/orders
node1# ${filePage('/var/www/orders')}
node1# sync`,
  hidden: `node1# systemctl disable --now postgresql; scp -rq /var/lib/pgsql/data node3:/var/lib/pgsql/
node3# cd /var/lib/pgsql/data; chown -R postgres: .; chmod 700 .; echo "listen_addresses = '*'" >> postgresql.conf
node3# echo 'host shop apache 10.1.0.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf
node3# firewall-cmd --add-service=postgresql; systemctl enable --now postgresql
node1# sed -i 's/dbname=shop/host=10.1.0.13 user=apache &/' /var/www/html/index.php; setsebool httpd_can_network_connect_db on`,
  proxy: `node1# ip addr del 192.168.90.200/24 dev eth0
node2# echo 'ProxyPass / http://10.1.0.11/' > /etc/httpd/conf.d/proxy.conf; setsebool httpd_can_network_connect on
node2# ip addr add 192.168.90.200/24 dev eth0; systemctl start httpd`,
  keepalived: `node1# nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24; nmcli device reapply eth0
node2# postgresql-setup --initdb; systemctl start postgresql httpd; su - postgres -c "createuser apache; createdb -O apache shop"
node2# runuser -u apache -- psql shop -c 'CREATE TABLE orders (id serial PRIMARY KEY, item text)'
node1-2# dnf -qy install keepalived; firewall-cmd --add-protocol=vrrp
node1-2# printf 'vrrp_instance shop {\\ninterface eth0\\nvirtual_router_id 51\\npriority %s\\nvirtual_ipaddress {\\n192.168.90.200/24\\n}\\n}\\n' $((110 - $(hostname -s | tr -dc 0-9))) > /etc/keepalived/keepalived.conf; systemctl start keepalived`,
  nfs: `node3# dnf -qy install nfs-utils; mkdir -m 777 /srv/shop; echo '/srv/shop *(rw)' > /etc/exports
node3# firewall-cmd --add-service=nfs; systemctl start nfs-server
node1# dnf -qy install nfs-utils; mount 10.1.0.13:/srv/shop /mnt; setenforce 0
node1# ${filePage('/mnt/orders')}`,
  drbd: solution('solution'),
  unfenced: solution('solution').replace(/# Stage: fencing.*/s, ''),
  san: solution('solution-san'),
  replication: solution('solution-replication'),
};

export type Design = keyof typeof DESIGNS;

export const CUT = 'fault# {kind: link, from: node1, to: node2, cut: true}';

export const play = (simulation: Simulation, script: string) => mustPerform(simulation, stepsOf(script));

export const worldOf = memoize(async (design: Design): Promise<World> => {
  const simulation = Simulation.ofFork((await courseLab('keep-shop-open')).start);
  await play(simulation, `${DESIGNS[design]}\nwait# 30`);
  return simulation.world;
});

/** A design whose customers have ordered for ten seconds, and go on. */
export async function openShop(design: Design): Promise<Simulation> {
  const simulation = Simulation.ofFork(await worldOf(design));
  await simulation.runtime.run(simulation.world.now);

  startOrdering(simulation.runtime, SHOP);
  simulation.runtime.spawn('customers', async (task) => {
    for (;;) {
      await task.sleep(ROUND_MS);
      placeOrders(simulation.runtime);
    }
  });
  await play(simulation, 'wait# 10');
  return simulation;
}
