/** The log that libvirt keeps of each domain's QEMU process, in /var/log/libvirt/qemu. */
import { recover } from '../kernel/expected-errors';
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Machine, MachineState } from '../world/machine';
import type { World } from '../world/world';
import { profileOf } from './distribution/profile';
import { baseName, exists, FileError, writeFile } from './files';

const FOLDER = '/var/log/libvirt';

export const domainLogPath = (domain: string): string => `${FOLDER}/qemu/${domain}.log`;

const timeOf = ({ epoch, now }: World) => new Date(epoch + now).toISOString();

export const libvirtLine = (world: World, text: string): string =>
  `${timeOf(world).replace('T', ' ').replace('Z', '+0000')}: ${text}\n`;

export function appendDomainLog(world: World, host: Machine, domain: string, text: string): void {
  if (!exists(host, FOLDER)) return;
  const options = { time: world.epoch + world.now, append: true, mode: 0o600, makeParents: true };
  recover(FileError, null, () => writeFile(host, domainLogPath(domain), text, options));
}

/** What a start writes. Of QEMU's command line, it has the options that the simulated hardware decides. */
export function startLines(world: World, host: Machine, guest: MachineState, domain: string): string {
  const { emulator, qemuVersion, machineType } = profileOf(host).virtualization;
  const { cpus, memoryMib, uuid, disk, disks = {}, network, stateReason } = plain(guest);
  const images = [...(disk ? [disk.path] : []), ...Object.values(disks).map(({ source }) => source)];
  const definition = plain(guest.domain)?.live ?? plain(guest.domain)?.config;
  const sockets = Number(definition?.children.find(({ name }) => name === 'vcpu')?.text ?? cpus);
  const command = [
    'LC_ALL=C',
    emulator,
    `-name guest=${domain},debug-threads=on`,
    '-S',
    `-machine ${machineType},usb=off,dump-guest-core=off,memory-backend=pc.ram`,
    `-m ${memoryMib}`,
    `-smp ${cpus}${sockets > cpus ? `,maxcpus=${sockets}` : ''},sockets=${sockets},cores=1,threads=1`,
    ...(uuid ? [`-uuid ${uuid}`] : []),
    '-no-shutdown',
    ...images.map(
      (path, at) => `-blockdev '{"filename":"${path}","node-name":"libvirt-${images.length - at}-storage"}'`,
    ),
    ...network.nics.filter(({ dummy }) => !dummy).map(({ mac }, at) => `-device '{"id":"net${at}","mac":"${mac}"}'`),
    ...(stateReason === 'migrating' || stateReason === 'restored' ? ['-incoming defer'] : []),
    '-msg timestamp=on',
  ];

  const versions = `libvirt version: 9.0.0, qemu version: ${qemuVersion}, kernel: ${host.kernel}`;
  return `${libvirtLine(world, `starting up ${versions}, hostname: ${host.hostname}`)}${command.join(' \\\n')}\n`;
}

function terminationLine(world: World, host: Machine, isByDaemon: boolean): string {
  const pid = isByDaemon && entryOf(plain(host.units), 'libvirtd.service')?.mainPid;
  const sender = pid ? ` from pid ${pid} (/usr/sbin/libvirtd)` : '';
  const emulator = baseName(profileOf(host).virtualization.emulator);
  return `${timeOf(world).replace('Z', '000Z')} ${emulator}: terminating on signal 15${sender}\n`;
}

/** What the end of a QEMU process writes. */
export function stopLines(
  world: World,
  host: Machine,
  guest: Machine,
  reason: NonNullable<Machine['offReason']>,
): string {
  const line = libvirtLine(world, `shutting down, reason=${reason}`);
  if (reason === 'crashed' || reason === 'failed') return line;
  if (reason === 'migrated' || reason === 'saved') return line + terminationLine(world, host, true);

  // A guest that ends without having shut down was sent a signal by someone else.
  const system = entryOf(plain(host.qemu), guest.name)?.os;
  const wasKilled = reason === 'shutdown' && system !== undefined && system.state !== 'stopping';
  return terminationLine(world, host, !wasKilled) + line;
}
