/** The requests of a domain's disks and the packets of its interfaces. */
import { domainName } from '../../../../machine/domain';
import { outerWorld } from '../../../../machine/node-view';
import { noticeNotSimulated } from '../../../../machine/support-notice';
import { diskFailure } from '../../../../storage/guest-disk';
import type { Machine } from '../../../../world/machine';
import { attributesOf } from '../libvirt/definition';
import { devicesOf, disksOf, sourceOf } from '../libvirt/devices';
import { mustRun } from '../libvirt/domain';
import { definitionOf } from '../libvirt/domain-xml';
import { attempt, LibvirtError, notSimulated } from '../libvirt/errors';
import { type DiskUsage, diskUsage, interfaceUsage } from '../libvirt/usage';
import { type Call, type Commands, lines, ofDomain } from './command';
import { askedInterface } from './devices';

const DISK_COUNTERS: readonly (readonly [key: keyof DiskUsage, name: string, label: string])[] = [
  ['reads', 'rd_req', 'number of read operations:'],
  ['readBytes', 'rd_bytes', 'number of bytes read:'],
  ['writes', 'wr_req', 'number of write operations:'],
  ['writtenBytes', 'wr_bytes', 'number of bytes written:'],
  ['flushes', 'flush_operations', 'number of flush operations:'],
  ['readNs', 'rd_total_times', 'total duration of reads (ns):'],
  ['writeNs', 'wr_total_times', 'total duration of writes (ns):'],
  ['flushNs', 'flush_total_times', 'total duration of flushes (ns):'],
];

const isFailing = ({ libvirt: { world, host } }: Call, path: string) =>
  diskFailure(outerWorld(world), host, path) !== undefined;

/** Real counters would stand still now, and the estimates don't. That must not mislead a diagnosis. */
export function noticeStoppedCounters(call: Call, guest: Machine): void {
  const { process, libvirt } = call;
  const isStopped =
    guest.power === 'paused' ||
    guest.power === 'crashed' ||
    guest.network.nics.some(({ plugged, dummy }) => !plugged && !dummy) ||
    disksOf(definitionOf(libvirt.host, guest)).some(({ source }) => isFailing(call, source));
  const what = `the effect of a fault on the counters of ${domainName(guest)}`;
  if (isStopped) process.transact((world) => noticeNotSimulated(world, process.machineName, what));
}

const diskStats = ofDomain((guest, call) => {
  const { world, host } = call.libvirt;
  mustRun(guest);
  const key = call.args.value('device') ?? '';
  const usages = disksOf(definitionOf(host, guest)).flatMap(({ target, source }, at) =>
    ['', target, source].includes(key) ? diskUsage(world, host, guest, at === 0) : [],
  );
  if (key && usages.length === 0) throw new LibvirtError(`invalid argument: invalid path: ${key}`);
  noticeStoppedCounters(call, guest);

  const total = (counter: keyof DiskUsage) => usages.reduce((sum, usage) => sum + usage[counter], 0);
  if (!call.args.has('human')) return lines(DISK_COUNTERS.map(([counter, name]) => `${key} ${name} ${total(counter)}`));
  return lines([
    `Device: ${key}`,
    ...DISK_COUNTERS.map(([counter, , label]) => ` ${label.padEnd(31)} ${total(counter)}`),
  ]);
});

const interfaceStats = ofDomain(async (guest, call) => {
  const key = call.args.get('interface');
  await attempt(`Failed to get interface stats ${domainName(guest)} ${key}`, () => {
    mustRun(guest);
    if (!askedInterface(call, guest)) throw new LibvirtError(`invalid argument: '${key}' is not a known interface`);
  });
  noticeStoppedCounters(call, guest);

  const { bytes, packets } = interfaceUsage(call.libvirt.world, call.libvirt.host, guest);
  const counters = Object.entries({ bytes, packets, errs: 0, drop: 0 });
  return lines(['rx', 'tx'].flatMap((way) => counters.map(([name, count]) => `${key} ${way}_${name} ${count}`)));
});

/** QEMU keeps only an error for which it has paused the guest. By default it passes I/O errors on to the guest instead. */
const diskErrors = ofDomain((guest, call) => {
  mustRun(guest);
  const wouldPause = devicesOf(definitionOf(call.libvirt.host, guest), 'disk').some(
    (disk) => attributesOf(disk, 'driver').error_policy === 'stop' && isFailing(call, sourceOf(disk) ?? ''),
  );
  if (wouldPause) throw notSimulated("error_policy='stop'");
  return 'No errors found\n';
});

export const counterCommands: Commands = {
  'domblkerror <domain>  Show the disks whose errors have paused a domain': diskErrors,
  "domblkstat <domain> [--device <string>] [--human]  Show the requests of a domain's disks": diskStats,
  "domifstat <domain> <interface>  Show the packets of a domain's interface": interfaceStats,
};
