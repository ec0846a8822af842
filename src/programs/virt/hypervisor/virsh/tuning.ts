/** The limits in a domain's definition. They can be read, but have no effect here. */
import { entryOf } from '../../../../kernel/records';
import { namesIn } from '../../../../kernel/support';
import { readQuantity } from '../../../../machine/quantity';
import type { Machine } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';
import { labels } from '../../../kit/labels';
import { libvirtSize } from '../../../kit/size';
import { isOn } from '../domains';
import { attributesOf, childrenNamed, textOf } from '../libvirt/definition';
import { devicesOf, sourceOf, targetOf } from '../libvirt/devices';
import { LibvirtError, notSimulated } from '../libvirt/errors';
import { type Call, type Commands, ofDomain } from './command';
import { scopedDefinition } from './definitions';
import { askedInterface } from './devices';

const RATES = namesIn('total_bytes_sec read_bytes_sec write_bytes_sec total_iops_sec read_iops_sec write_iops_sec');
const DISK_LIMITS = [
  ...RATES,
  ...RATES.map((rate) => `${rate}_max`),
  'size_iops_sec',
  'group_name',
  ...RATES.map((rate) => `${rate}_max_length`),
];

const PERF_EVENTS = namesIn(`cmt mbmt mbml cpu_cycles instructions cache_references cache_misses branch_instructions
  branch_misses bus_cycles stalled_cycles_frontend stalled_cycles_backend ref_cpu_cycles cpu_clock task_clock page_faults
  context_switches cpu_migrations page_faults_min page_faults_maj alignment_faults emulation_faults`);

const parameters = (rows: readonly (readonly [string, string])[]) => labels(rows, { width: 15, between: ': ' });

const isLive = ({ args }: Call, guest: Machine) => isOn(guest) && !args.has('config');

/** For a running domain, the kernel's cgroups fill in what the definition leaves open. */
function storedDefinition(call: Call, guest: Machine): Element {
  if (isLive(call, guest)) throw notSimulated("reading a running domain's cgroup (without --config)");
  return scopedDefinition(call, guest);
}

const memory = ofDomain((guest, call) => {
  const tuning = childNamed(scopedDefinition(call, guest), 'memtune');
  return parameters(
    ['hard_limit', 'soft_limit', 'swap_hard_limit'].map((name) => {
      const bytes = readQuantity(textOf(tuning, name) + (attributesOf(tuning, name).unit ?? ''), libvirtSize);
      return [name, bytes ? String(Math.ceil(bytes / 1024)) : 'unlimited'];
    }),
  );
});

const blockWeights = ofDomain((guest, call) => {
  const tuning = childNamed(storedDefinition(call, guest), 'blkiotune');
  const byDevice = (name: string) =>
    childrenNamed(tuning, 'device')
      .filter((device) => textOf(device, name))
      .map((device) => `${textOf(device, 'path')},${textOf(device, name)}`)
      .join(',');
  const names = ['weight', 'read_iops_sec', 'write_iops_sec', 'read_bytes_sec', 'write_bytes_sec'];
  return parameters([
    ['weight', textOf(tuning, 'weight') || '0'],
    ...names.map((name) => [`device_${name}`, byDevice(name)] as const),
  ]);
});

const scheduler = ofDomain((guest, call) => {
  const tuning = childNamed(storedDefinition(call, guest), 'cputune');
  const limits = ['vcpu', 'emulator', 'global', 'iothread'].flatMap((of) => [`${of}_period`, `${of}_quota`]);
  return parameters([
    ['Scheduler', 'posix'],
    ...['cpu_shares', ...limits].map((name) => [name, textOf(tuning, name.replace(/^v?cpu_/, '')) || '0'] as const),
  ]);
});

const diskLimits = ofDomain((guest, call) => {
  const key = call.args.get('device');
  const disks = devicesOf(scopedDefinition(call, guest), 'disk');
  const disk = disks.find((each) => targetOf(each) === key || sourceOf(each) === key);
  if (!disk) {
    const where = isLive(call, guest) ? 'not found in domain' : 'was not found in the domain config';
    throw new LibvirtError('Unable to get block I/O throttle parameters', `invalid argument: disk '${key}' ${where}`);
  }

  const tuning = childNamed(disk, 'iotune');
  return parameters(DISK_LIMITS.map((name) => [name, textOf(tuning, name) || (name === 'group_name' ? '' : '0')]));
});

const bandwidth = ofDomain((guest, call) => {
  const nic = askedInterface(call, guest);
  if (!nic)
    throw new LibvirtError(
      'Unable to get interface parameters',
      `invalid argument: '${call.args.get('interface')}' is not a known interface`,
    );

  const limits = (direction: string, names: readonly string[]) =>
    names.map(
      (name) =>
        [`${direction}.${name}`, entryOf(attributesOf(childNamed(nic, 'bandwidth'), direction), name) ?? '0'] as const,
    );
  return parameters([
    ...limits('inbound', ['average', 'peak', 'burst', 'floor']),
    ...limits('outbound', ['average', 'peak', 'burst']),
  ]);
});

const numa = ofDomain((guest, call) => {
  const { mode = 'strict', nodeset = '' } = attributesOf(
    childNamed(scopedDefinition(call, guest), 'numatune'),
    'memory',
  );
  return parameters(Object.entries({ numa_mode: mode, numa_nodeset: nodeset }));
});

const perfEvents = ofDomain((guest, call) => {
  const enabled = childrenNamed(childNamed(scopedDefinition(call, guest), 'perf'), 'event')
    .filter(({ attributes }) => attributes.enabled === 'yes')
    .map(({ attributes }) => attributes.name);
  return parameters(PERF_EVENTS.map((name) => [name, enabled.includes(name) ? 'enabled' : 'disabled']));
});

const SCOPE = '[--config] [--live] [--current]';
const DISK_LIMIT_OPTIONS = DISK_LIMITS.map((name) => `[!--${name.replaceAll('_', '-')} <string>]`).join(' ');

export const tuningCommands: Commands = {
  [`blkdeviotune <domain> <device> ${DISK_LIMIT_OPTIONS} ${SCOPE}  Show the I/O limits of a disk`]: diskLimits,
  [`blkiotune <domain> [!--weight <number>] ${SCOPE}  Show the I/O weights of a domain`]: blockWeights,
  [`domiftune <domain> <interface> [!--inbound <string>] ${SCOPE}  Show the bandwidth limits of an interface`]:
    bandwidth,
  [`memtune <domain> [!--hard-limit <number>] ${SCOPE}  Show the memory limits of a domain`]: memory,
  [`numatune <domain> [!--mode <string>] ${SCOPE}  Show the NUMA policy of a domain`]: numa,
  [`perf <domain> [!--enable <string>] ${SCOPE}  Show which performance counters a domain has`]: perfEvents,
  [`schedinfo <domain> [!--set <string>] ${SCOPE}  Show the processor shares of a domain`]: scheduler,
};
