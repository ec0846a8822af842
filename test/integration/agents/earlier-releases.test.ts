import { expect, test } from 'vitest';
import { LENIENT_AGENTS, withWaiver } from '../../../src/kernel/waivers';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const AGENTS = 'OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/heartbeat';
const PING = 'OCF_ROOT=/usr/lib/ocf OCF_RESKEY_host_list=node2 /usr/lib/ocf/resource.d/pacemaker/ping';
const WITH_NGINX = 'dnf -qy install nginx; export OCF_RESKEY_httpd=/usr/sbin/nginx';

test.each([
  ['nginx starts beside Apache', 'after-pair', `dnf -qy install httpd nginx; ${AGENTS}/nginx start`],
  [
    'nfsserver stops on Debian',
    'after-debian',
    `apt-get install -y pacemaker nfs-kernel-server; systemctl stop nfs-server nfsdcld; mkdir /srv/info
export OCF_RESKEY_nfs_shared_infodir=/srv/info; ${AGENTS}/nfsserver start && ${AGENTS}/nfsserver stop`,
  ],
  [
    'Route stops without its device',
    'after-pair',
    `OCF_RESKEY_destination=10.0.0.0/24 OCF_RESKEY_device=eth9 ${AGENTS}/Route stop`,
  ],
  [
    'Filesystem mounts over another mount',
    'after-pair',
    `mkdir -p /data/sub; mount -t tmpfs none /data/sub
OCF_RESKEY_device=none OCF_RESKEY_fstype=tmpfs OCF_RESKEY_directory=/data ${AGENTS}/Filesystem start`,
  ],
  ['ethmonitor stops without an interface', 'after-pair', `${AGENTS}/ethmonitor stop`],
  [
    'nginx starts again after its master was killed',
    'after-pair',
    `${WITH_NGINX}; ${AGENTS}/nginx start; kill -9 $(cat /run/nginx.pid); ${AGENTS}/nginx stop; ${AGENTS}/nginx start`,
  ],
  [
    'nginx without its configuration fails on that node alone',
    'after-pair',
    `${WITH_NGINX}; rm /etc/nginx/nginx.conf; ${AGENTS}/nginx start; [ $? = 5 ]`,
  ],
  [
    'a running nginx is found without its configuration',
    'after-pair',
    `${WITH_NGINX}; ${AGENTS}/nginx start; rm /etc/nginx/nginx.conf; ${AGENTS}/nginx monitor`,
  ],
  [
    "nginx starts without its error log's directory",
    'after-pair',
    `${WITH_NGINX}; sed -i 's|^error_log .*|error_log /srv/logs/error.log;|' /etc/nginx/nginx.conf; systemctl start nginx`,
  ],
  [
    'a ping resource outlasts the stop of another',
    'after-pair',
    `OCF_RESOURCE_INSTANCE=a ${PING} start; OCF_RESOURCE_INSTANCE=b ${PING} start
OCF_RESOURCE_INSTANCE=a ${PING} stop; OCF_RESOURCE_INSTANCE=b ${PING} monitor`,
  ],
  [
    "IPsrcaddr's probe passes without a network for the address",
    'after-pair',
    `OCF_RESKEY_ipaddress=10.9.9.9 ${AGENTS}/IPsrcaddr monitor; [ $? = 7 ]`,
  ],
])('%s only in work that an earlier release began', { timeout: 120_000 }, async (_, name, command) => {
  const today = await startWorld(name, 1);
  const statusIn = async (world: World) => (await new Simulation(world).command('node1', command)).status;

  expect(await statusIn(withWaiver(today, LENIENT_AGENTS))).toBe(0);
  expect(await statusIn(today)).not.toBe(0);
});
