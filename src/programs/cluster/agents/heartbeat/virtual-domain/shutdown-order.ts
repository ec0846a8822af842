import { exists, writeFile } from '../../../../../machine/files';
import type { AgentProcess } from '../../scripted';

const PREFIX = '/run/systemd/system/resource-agents-deps.target.d/99-VirtualDomain';

const DROP_INS = [
  { path: `${PREFIX}-libvirt.conf`, setting: 'After=libvirtd.service' },
  { path: `${PREFIX}-machines.conf`, setting: 'Wants=virt-guest-shutdown.target' },
];

/**
 * Keeps libvirt up at a shutdown until Pacemaker has moved or stopped the guests. A node gets this when a guest starts or
 * arrives there, but not when a probe finds one.
 */
export async function orderShutdown({ process }: AgentProcess): Promise<void> {
  if (DROP_INS.every(({ path }) => exists(process.machine, path))) return;

  process.transact((world, machine) => {
    const options = { time: world.epoch + world.now, makeParents: true };
    for (const { path, setting } of DROP_INS) writeFile(machine, path, `[Unit]\n${setting}\n`, options);
  });
  await process.run(['systemctl', 'daemon-reload']);
}
