import type { Inode } from '../../world/file';
import type { Machine } from '../../world/machine';
import { listPartitions, placeNode } from '../device-nodes';
import { profileOf } from '../distribution/profile';
import { lookup, makeDirectory, makeSymlink, placeInode, writeFile } from '../files';
import { systemDevices, systemMounts } from './system-disk';

declare module '../../kernel/events' {
  interface EventMap {
    /** A process has written to a control file under /sys or /proc. */
    'kernel.told': { machine: string; path: string; text: string };
  }
}

const TTY_GID = 5;

function device(
  kind: 'block' | 'character',
  major: number,
  minor: number,
  mode: number,
  gid = 0,
): Omit<Inode, 'mtime'> {
  return { kind, major, minor, mode, uid: 0, gid } as Omit<Inode, 'mtime'>;
}

const DEVICES: readonly (readonly [string, Omit<Inode, 'mtime'>])[] = [
  ['null', device('character', 1, 3, 0o666)],
  ['zero', device('character', 1, 5, 0o666)],
  ['full', device('character', 1, 7, 0o666)],
  ['random', device('character', 1, 8, 0o666)],
  ['urandom', device('character', 1, 9, 0o666)],
  ['kmsg', device('character', 1, 11, 0o644)],
  ['tty', device('character', 5, 0, 0o666, TTY_GID)],
  ['console', device('character', 5, 1, 0o600)],
  ['tty1', device('character', 4, 1, 0o620, TTY_GID)],
  ['ttyS0', device('character', 4, 64, 0o620, TTY_GID)],
];

/** Populates /dev, /proc, /sys and /run at boot. They must be empty or missing. `time` is in Unix ms. */
export function mountKernelTrees(machine: Machine, time: number): void {
  const change = { time };
  for (const [path, mode] of [
    ['/dev', 0o755],
    ['/dev/pts', 0o755],
    ['/dev/shm', 0o1777],
    ['/dev/disk', 0o755],
    ['/dev/mapper', 0o755],
    ['/proc', 0o555],
    ['/proc/sys', 0o555],
    ['/sys', 0o555],
    ['/run', 0o755],
    ['/run/lock', 0o755],
    ['/run/systemd', 0o755],
    ['/run/systemd/system', 0o755],
    ['/run/user', 0o755],
  ] as const) {
    makeDirectory(machine, path, { ...change, mode, parents: true });
  }
  for (const [name, node] of DEVICES) placeInode(machine, `/dev/${name}`, { ...node, mtime: time } as Inode, change);
  for (const [target, name] of [
    ['/proc/self/fd', 'fd'],
    ['/proc/self/fd/0', 'stdin'],
    ['/proc/self/fd/1', 'stdout'],
    ['/proc/self/fd/2', 'stderr'],
  ] as const) {
    makeSymlink(machine, target, `/dev/${name}`, change);
  }
  fillProc(machine, time);
  if (machine.virtualization !== 'container') placeDisks(machine, time);
}

/**
 * Creates the device nodes of a non-container machine: its system disk, the device-mapper control node and a guest's
 * watchdog, which has two names.
 */
function placeDisks(machine: Machine, time: number): void {
  const devices = systemDevices(machine);
  for (const each of devices) placeNode(machine, each, time);
  listPartitions(machine, devices, time);
  const place = (path: string, minor: number, mode = 0o600) =>
    placeInode(machine, path, { ...device('character', 10, minor, mode), mtime: time } as Inode, { time });
  place('/dev/mapper/control', 236);
  if (machine.virtualization === 'none') place('/dev/kvm', 232, 0o666);
  if (machine.kind === 'guest') for (const path of ['/dev/watchdog', '/dev/watchdog0']) place(path, 130);
}

/** Kernel settings that exist everywhere, with their defaults: what `sysctl` reads and writes. */
const SYSCTL: readonly (readonly [string, string])[] = [
  ['fs/file-max', '9223372036854775807'],
  ['fs/aio-max-nr', '65536'],
  ['fs/protected_hardlinks', '1'],
  ['fs/protected_symlinks', '1'],
  ['kernel/ostype', 'Linux'],
  ['kernel/panic', '0'],
  ['kernel/panic_on_oops', '1'],
  ['kernel/pid_max', '4194304'],
  ['kernel/randomize_va_space', '2'],
  ['kernel/shmall', '18446744073692774399'],
  ['kernel/shmmax', '18446744073692774399'],
  ['kernel/sysrq', '16'],
  ['net/core/somaxconn', '4096'],
  ['net/core/rmem_max', '212992'],
  ['net/core/wmem_max', '212992'],
  ...['all', 'default', 'lo'].flatMap((scope) =>
    ['arp_ignore', 'arp_announce'].map((name) => [`net/ipv4/conf/${scope}/${name}`, '0'] as const),
  ),
  ['net/ipv4/conf/all/promote_secondaries', '0'],
  ['net/ipv4/conf/all/rp_filter', '0'],
  ['net/ipv4/tcp_keepalive_intvl', '75'],
  ['net/ipv4/tcp_keepalive_probes', '9'],
  ['net/ipv4/tcp_keepalive_time', '7200'],
  ['net/ipv4/tcp_retries2', '15'],
  ['net/ipv6/conf/default/disable_ipv6', '0'],
  ['net/ipv4/icmp_echo_ignore_all', '0'],
  ['net/ipv4/ip_forward', '0'],
  ['net/ipv4/ip_local_port_range', '32768\t60999'],
  ['net/ipv4/ip_nonlocal_bind', '0'],
  ['net/ipv6/conf/all/disable_ipv6', '0'],
  ['vm/dirty_background_ratio', '10'],
  ['vm/dirty_ratio', '30'],
  ['vm/overcommit_memory', '0'],
  ['vm/swappiness', '60'],
];

/** Modules loaded in a guest after boot: name, size, users. */
const MODULES: readonly (readonly [string, number, string])[] = [
  ['nft_fib_inet', 16384, '-'],
  ['nft_ct', 24576, '-'],
  ['nf_conntrack', 200704, 'nft_ct,'],
  ['nf_tables', 331776, 'nft_ct,nft_fib_inet,'],
  ['rfkill', 40960, '-'],
  ['i2c_piix4', 32768, '-'],
  ['virtio_balloon', 32768, '-'],
  ['pcspkr', 16384, '-'],
  ['fuse', 184320, '-'],
  ['xfs', 2121728, '-'],
  ['libcrc32c', 16384, 'nf_conntrack,nf_tables,xfs,'],
  ['sd_mod', 86016, '-'],
  ['sg', 53248, '-'],
  ['virtio_net', 77824, '-'],
  ['virtio_scsi', 28672, '-'],
  ['net_failover', 24576, 'virtio_net,'],
  ['failover', 16384, 'net_failover,'],
  ['serio_raw', 20480, '-'],
  ['dm_mod', 249856, '-'],
];

/**
 * Returns the kernel modules loaded after boot. The only disk file system module among them is the root file system's.
 */
function bootModules(machine: Machine): typeof MODULES {
  const { kernel, rootFilesystem } = profileOf(machine);
  const modules = MODULES.filter(([name]) => name !== 'xfs' || rootFilesystem === 'xfs');
  if (kernel.modularWatchdog) modules.push(['iTCO_wdt', 16384, '-'], ['watchdog', 45056, 'iTCO_wdt,']);
  if (rootFilesystem === 'ext4') modules.push(['ext4', 983040, '-']);
  if (machine.virtualization === 'none') modules.push(['kvm_intel', 479232, '-'], ['kvm', 1327104, 'kvm_intel,']);
  return modules;
}

export const SWAPS_HEADING = 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n';

function fillProc(machine: Machine, time: number): void {
  const write = (path: string, content: string, mode = 0o444) =>
    writeFile(machine, path, content, { time, mode, makeParents: true });
  for (const [name, value] of SYSCTL) write(`/proc/sys/${name}`, `${value}\n`, 0o644);
  for (const scope of ['default', 'lo', ...machine.network.nics.map(({ name }) => name)])
    for (const [name, value] of Object.entries(profileOf(machine).interfaceParameters))
      write(`/proc/sys/net/ipv4/conf/${scope}/${name}`, `${value}\n`, 0o644);
  write('/proc/sys/fs/protected_regular', `${profileOf(machine).kernel.protectedRegular}\n`, 0o644);
  write('/proc/sys/vm/drop_caches', '', 0o200).control = true;
  if (machine.virtualization !== 'container') write('/proc/sysrq-trigger', '', 0o200).control = true;
  write('/proc/swaps', SWAPS_HEADING);
  write('/proc/mdstat', 'Personalities : \nunused devices: <none>\n');
  // The contents of these /proc files are generated just before a program reads them.
  for (const name of ['uptime', 'loadavg', 'sys/kernel/random/uuid']) write(`/proc/${name}`, '');
  write('/proc/sys/kernel/hostname', `${machine.hostname}\n`, 0o644);
  write('/proc/sys/kernel/osrelease', `${machine.kernel}\n`);
  write(
    '/proc/cmdline',
    `BOOT_IMAGE=(hd0,gpt2)/vmlinuz-${machine.kernel} root=/dev/${systemMounts(machine)[0]?.device.name ?? 'sda3'} ro console=tty0 console=ttyS0,115200n8 net.ifnames=0\n`,
  );
  write('/proc/filesystems', 'nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tcgroup2\nnodev\tdevpts\n\txfs\n\text4\n');
  write(
    '/proc/modules',
    bootModules(machine)
      .map(
        ([name, size, users]) =>
          `${name} ${size} ${users === '-' ? 0 : users.split(',').length - 1} ${users} Live 0x0000000000000000\n`,
      )
      .join(''),
  );
  write('/proc/sys/kernel/random/boot_id', `${dashed(machine.bootId)}\n`);
  write('/proc/meminfo', meminfo(machine));
  write('/proc/cpuinfo', cpuinfo(machine));
  write(
    '/proc/version',
    `Linux version ${machine.kernel} (mockbuild@x86-05.stream.rdu2.redhat.com) #1 SMP PREEMPT_DYNAMIC\n`,
  );
  makeSymlink(machine, 'self/mounts', '/proc/mounts', { time });
  makeDirectory(machine, '/proc/self', { time, mode: 0o555 });
  write('/proc/self/mounts', mounts(machine));
  makeDirectory(machine, '/sys/fs', { time, mode: 0o555 });
  makeDirectory(machine, '/sys/class', { time, mode: 0o555 });
  makeDirectory(machine, '/sys/block', { time, mode: 0o555 });
  if (profileOf(machine).selinux) placeSelinux(machine, time);
}

/** SELinux's interface: `enforce` is what getenforce reads and setenforce writes. */
function placeSelinux(machine: Machine, time: number): void {
  const config = lookup(machine, '/etc/selinux/config');
  const wanted = config?.kind === 'file' ? /^SELINUX=(\w+)/m.exec(config.content)?.[1] : undefined;
  if (wanted === 'disabled') return;
  makeDirectory(machine, '/sys/fs/selinux', { time });
  writeFile(machine, '/sys/fs/selinux/enforce', wanted === 'permissive' ? '0' : '1', { time, mode: 0o644 });
}

function dashed(id: string): string {
  return id.replace(/^(.{8})(.{4})(.{4})(.{4})(.*)$/, '$1-$2-$3-$4-$5');
}

function meminfo(machine: Machine): string {
  const total = Math.round(machine.memoryMib * 1024 * 0.957);
  const row = (name: string, kib: number) => `${`${name}:`.padEnd(15)}${String(kib).padStart(9)} kB\n`;
  return (
    row('MemTotal', total) +
    row('MemFree', Math.round(total * 0.76)) +
    row('MemAvailable', Math.round(total * 0.84)) +
    row('Buffers', 2108) +
    row('Cached', Math.round(total * 0.11)) +
    row('SwapCached', 0) +
    row('SwapTotal', 0) +
    row('SwapFree', 0)
  );
}

function cpuinfo(machine: Machine): string {
  const flags = `fpu tsc msr pae sse sse2 nx lm ssse3 sse4_1 sse4_2 aes avx avx2 ${machine.virtualization === 'kvm' ? 'hypervisor' : 'vmx ept'}`;
  let text = '';
  for (let cpu = 0; cpu < machine.cpus; cpu++) {
    text += `processor\t: ${cpu}\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 85\nmodel name\t: Intel Xeon Processor (Skylake, IBRS)\ncpu MHz\t\t: 2394.374\ncpu cores\t: 1\nflags\t\t: ${flags}\n\n`;
  }
  return text;
}

function mounts(machine: Machine): string {
  const disks = systemMounts(machine).map(({ device: { name, signature }, target }) => {
    const own = signature?.type === 'xfs' ? 'attr2,inode64,logbufs=8,logbsize=32k,noquota' : 'errors=remount-ro';
    return `/dev/${name} ${target} ${signature?.type} rw,seclabel,relatime,${own} 0 0\n`;
  });
  // systemd gives /run a fifth of the memory; /dev/shm has the kernel's default, half of it.
  const run = Math.floor((machine.memoryMib * 1024 * 0.957) / 5 / 4) * 4;
  const text = `proc /proc proc rw,nosuid,nodev,noexec,relatime 0 0
sysfs /sys sysfs rw,seclabel,nosuid,nodev,noexec,relatime 0 0
devtmpfs /dev devtmpfs rw,seclabel,nosuid,size=4096k,mode=755,inode64 0 0
tmpfs /dev/shm tmpfs rw,seclabel,nosuid,nodev,inode64 0 0
devpts /dev/pts devpts rw,seclabel,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=000 0 0
tmpfs /run tmpfs rw,seclabel,nosuid,nodev,size=${run}k,nr_inodes=819200,mode=755,inode64 0 0
cgroup2 /sys/fs/cgroup cgroup2 rw,seclabel,nosuid,nodev,noexec,relatime,nsdelegate,memory_recursiveprot 0 0
${disks.join('') || 'overlay / overlay rw,relatime 0 0\n'}`;
  // The `seclabel` mount option appears only on systems with SELinux.
  return profileOf(machine).selinux ? text : text.replaceAll('seclabel,', '');
}
