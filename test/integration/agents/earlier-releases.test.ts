import { expect, test } from 'vitest';
import { LENIENT_AGENTS, withWaiver } from '../../../src/kernel/waivers';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const AGENTS = 'OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/heartbeat';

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
])('%s only in work that an earlier release began', { timeout: 120_000 }, async (_, name, command) => {
  const today = await startWorld(name, 1);
  const statusIn = async (world: World) => (await new Simulation(world).command('node1', command)).status;

  expect(await statusIn(withWaiver(today, LENIENT_AGENTS))).toBe(0);
  expect(await statusIn(today)).not.toBe(0);
});
