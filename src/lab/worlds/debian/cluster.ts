import { namesIn } from '../../../kernel/support';
import { disableLinks } from '../../../machine/enablement';
import { makeDirectory, writeFile } from '../../../machine/files';
import { makeMachine } from '../../../machine/image';
import { isUnsimulatedOnDebian } from '../../../machine/packages/debian/unsimulated';
import { initialiseDatabases } from '../../../programs/system/apt/databases';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { assemble, IMAGE_TIME, network } from '../assemble';
import nodePackages from './node-packages.txt?raw';
import { withPowerController } from './power-controller';

/** The recorder disables these too. */
const DISABLED = ['iscsid.socket', 'open-iscsi.service', 'lvm2-monitor.service'];

/**
 * The topology of the recorded clusters (`test/recordings/cluster`): five Debian nodes in containers, two NICs, pcsd
 * running, no cluster. All are powered off until a scenario boots them.
 */
export function clusterWorld(packages: string[] = [], virtualization: Machine['virtualization'] = 'container'): World {
  const hosts = ['1', '2', '3', '4', '5'].map((n) => `192.168.90.1${n}0 node${n}.example.com node${n}`);
  const machines = ['1', '2', '3', '4', '5'].map((n) => {
    const machine = makeMachine({
      name: `node${n}`,
      distribution: 'debian-12',
      virtualization,
      hostname: `node${n}.example.com`,
      nics: [
        { name: 'eth0', network: 'outer', address: `10.0.0.1${n}0/24` },
        { name: 'eth1', network: 'internal', address: `192.168.90.1${n}0/24` },
      ],
      environment: namesIn(nodePackages).filter((name) => !isUnsimulatedOnDebian(name)),
      packages,
      users: [
        { name: 'hacluster', password: 'centos' },
        { name: 'student', password: 'centos' },
        { name: 'rouser', password: 'centos', groups: ['haclient'] },
      ],
      time: Date.UTC(2026, 10, 22, 9, 0, 0),
    });
    writeFile(
      machine,
      '/etc/hosts',
      `127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n${hosts.join('\n')}\n`,
      { time: IMAGE_TIME },
    );
    for (const path of ['/data', '/srv/web', '/srv/packages'])
      makeDirectory(machine, path, { time: IMAGE_TIME, parents: true });
    writeFile(machine, '/etc/apt/sources.list', 'deb [trusted=yes] file:/srv/packages ./\n', { time: IMAGE_TIME });
    for (const unit of DISABLED) disableLinks(machine, [unit], IMAGE_TIME);
    return machine;
  });
  const outer = network('outer', 'br-outer', '10.0.0.1/24', 'none', null);
  const internal = network('internal', 'br-internal', null, 'none', null);
  const world = assemble('recording', machines, { outer, internal }, Date.UTC(2026, 10, 22, 11, 6, 0));
  // A copy of the random state, so that a replay's chances don't depend on the packages.
  for (const machine of machines) initialiseDatabases({ ...world, random: structuredClone(world.random) }, machine);
  return withPowerController(world, IMAGE_TIME);
}
