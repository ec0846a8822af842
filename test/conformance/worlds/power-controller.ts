import { makeDirectory, writeFile } from '../../../src/machine/files';
import { makeMachine } from '../../../src/machine/image';
import { powerOn } from '../../../src/machine/power';
import { formatPrivate, formatPublic, generateKey } from '../../../src/programs/network/ssh/keys';
import { makeKernel } from '../../../src/simulation/kernel';
import type { World } from '../../../src/world/world';
import fenceLab from './fence_lab.sh?raw';
import power from './power.sh?raw';

/** Starts a machine a while after it was switched off. */
const POWER_ON = `[Unit]
Description=Power on %i
[Service]
Type=oneshot
ExecStart=/usr/bin/sleep 8
ExecStart=/usr/bin/virsh start %i
`;

/**
 * The recorded clusters fenced by an agent of their own and a power controller at 10.0.0.1. Here that is the hypervisor, with a
 * script that switches its domains; the agent is a script too, on each machine, with a key to get in. The hypervisor
 * comes up as soon as time runs.
 */
export function withPowerController(before: World, time: number): World {
  const host = makeMachine({
    name: 'host',
    kind: 'hypervisor',
    hostname: 'host.example.com',
    environment: ['libvirt', 'libvirt-client'],
    bootMs: 100,
    memoryMib: 32768,
    time,
  });
  const kernel = makeKernel({ ...before, machines: { ...before.machines, host } });
  kernel.transact((world) => {
    const key = generateKey(world, 'ed25519', 256, 'fence_lab', '');
    const options = { time, makeParents: true };
    for (const machine of Object.values(world.machines)) {
      if (machine.kind === 'hypervisor') {
        writeFile(machine, '/usr/local/bin/power', power, { ...options, mode: 0o755 });
        writeFile(machine, '/etc/systemd/system/power-on@.service', POWER_ON, options);
        makeDirectory(machine, '/root/.ssh', { time, mode: 0o700 });
        writeFile(machine, '/root/.ssh/authorized_keys', formatPublic(key.publicKey), { ...options, mode: 0o600 });
      } else {
        writeFile(machine, '/usr/sbin/fence_lab', fenceLab, { ...options, mode: 0o755 });
        writeFile(machine, '/etc/fence_lab.key', formatPrivate(key), { ...options, mode: 0o600 });
      }
    }
    powerOn(world, 'host');
  });
  return kernel.world;
}

/** Has the power controller fail for some plugs: `all`, `list`, or names; `none` mends it. */
export function failSwitching(world: World, plugs: string): void {
  const { host } = world.machines;
  if (!host) throw new Error('nobody is the power controller here');
  const time = world.epoch + world.now;
  writeFile(host, '/srv/power.fail', plugs === 'none' ? '' : `${plugs}\n`, { time, makeParents: true });
}
