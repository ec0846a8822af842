import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { peekInode, readFileIfThere } from './files';
import { logTo } from './log';
import { requestShutdown } from './power';
import { noticeNotSimulated } from './support-notice';

const CONFIG = '/etc/systemd/logind.conf';

/** The last `HandlePowerKey=` of logind.conf and its drop-ins. */
export function powerKeyAction(machine: Machine): string {
  const folder = peekInode(machine, `${CONFIG}.d`);
  const dropIns =
    folder?.kind === 'directory' ? Object.keys(folder.entries).filter((name) => name.endsWith('.conf')) : [];
  const text = [CONFIG, ...dropIns.sort().map((name) => `${CONFIG}.d/${name}`)]
    .map((path) => readFileIfThere(machine, path) ?? '')
    .join('\n');
  return [...text.matchAll(/^[ \t]*HandlePowerKey[ \t]*=[ \t]*(\S+)/gm)].at(-1)?.[1] ?? 'poweroff';
}

/** Presses the ACPI power button. Clusters set `HandlePowerKey=ignore`, so that fencing never ends in a clean shutdown. */
export function pressPowerKey(world: World, machine: Machine): void {
  const action = machine.power === 'running' ? powerKeyAction(machine) : 'poweroff';
  if (action === 'ignore' || action === 'lock')
    logTo(world, machine, {
      identifier: 'systemd-logind',
      unit: 'systemd-logind.service',
      message: 'Power key pressed short.',
    });
  else if (/^(suspend|hibernate|hybrid-sleep|kexec|factory-reset)/.test(action))
    noticeNotSimulated(world, machine.name, `HandlePowerKey=${action} in ${CONFIG}`, 'HandlePowerKey=ignore');
  else requestShutdown(world, machine.name, action === 'reboot' || action === 'halt' ? action : 'poweroff');
}
