import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import { mustRun } from './san';

const SITES = [
  { name: 'siteA', first: 'node1', second: 'node2', address: '192.168.90.221' },
  { name: 'siteB', first: 'node3', second: 'node4', address: '192.168.90.222' },
];
const INSTALL = 'dnf -y --enablerepo=highavailability install';
const AUTH = 'pcs host auth -u hacluster -p centos node{1..4}.example.com';
const PULL = 'pcs booth pull node1.example.com';
const SETUP = `pcs booth setup sites ${SITES.map(({ address }) => address).join(' ')} arbitrators 192.168.90.150
pcs booth ticket add webticket expire=120`;

/**
 * Adds two clusters without fencing to `sites`, with booth on both and on the arbitrator. siteA holds the ticket and
 * runs `app`.
 */
export async function withBooth(sites: World): Promise<World> {
  const simulation = Simulation.ofFork({ ...sites, name: 'booth' }).writingThrough();
  for (const { name, first, second, address } of SITES) {
    for (const node of [first, second]) await mustRun(simulation, node, `${INSTALL} booth-site`);
    await mustRun(
      simulation,
      first,
      AUTH,
      `pcs cluster setup ${name} {${first},${second}}.example.com --enable --start --wait=90`,
      first === 'node1' ? SETUP : PULL,
      `pcs booth sync; pcs booth create ip ${address}`,
      'pcs resource create app ocf:pacemaker:Dummy; pcs constraint ticket add webticket app loss-policy=stop',
      'pcs property set stonith-enabled=false; crm_resource --wait',
    );
  }
  await mustRun(
    simulation,
    'arbitrator',
    `${INSTALL} booth-arbitrator`,
    AUTH,
    PULL,
    'pcs booth enable; pcs booth start',
  );
  await mustRun(simulation, 'node1', 'pcs booth ticket grant webticket; crm_resource --wait');
  return simulation.world;
}
