import { makeDirectory, writeFile } from '../../../machine/files';
import { makeMachine } from '../../../machine/image';
import { powerOn } from '../../../machine/power';
import { formatPrivate, formatPublic, generateKey } from '../../../programs/network/ssh/keys';
import { makeKernel } from '../../../simulation/kernel';
import type { World } from '../../../world/world';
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
 * The recorded clusters fenced through a custom agent and a power controller at 10.0.0.1. Here the controller is a script on the
 * hypervisor, and the agent is a script on each node that calls it over ssh. The hypervisor boots as soon as the clock runs.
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

/** Makes the power controller fail for `all`, for `list` or for the named plugs; `none` repairs it. */
export function failSwitching(world: World, plugs: string): void {
  const { host } = world.machines;
  if (!host) throw new Error('this world has no power controller');
  const time = world.epoch + world.now;
  writeFile(host, '/srv/power.fail', plugs === 'none' ? '' : `${plugs}\n`, { time, makeParents: true });
}
