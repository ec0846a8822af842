import { exists, listDirectory, parentPath } from '../../../../machine/files';
import { readQuantity } from '../../../../machine/quantity';
import type { Process } from '../../../../shell/process';
import { type Labelled, labels } from '../../../kit/labels';
import type { ParsedArgs } from '../../../kit/options';
import { formatSize, imageSize, libguestfsSize } from '../../../kit/size';
import { storeFile } from '../../../kit/store-file';
import { reachesSite } from '../../../network/netutils/internet';
import { absolute } from '../../../system/coreutils/common';
import { installedSystem, SYSTEM_BYTES, writeImage } from '../images';
import { LibvirtError, onFiles } from '../libvirt/errors';
import { isImageLocked } from '../locks';
import { CUSTOMIZE_OPTIONS, customize, passwordStep, stepsOf } from './customize';
import { guestfsTool, type Progress } from './tool';

const MIRROR = 'builder.libguestfs.org';

/** Templates of the index: name, disk size, description. */
const TEMPLATES: readonly (readonly [string, number, string])[] = [
  ['alma-8.5', 6, 'AlmaLinux 8.5'],
  ['centos-7.8', 6, 'CentOS 7.8'],
  ['centosstream-8', 10, 'CentOS Stream 8'],
  ['centosstream-9', 10, 'CentOS Stream 9'],
  ['debian-11', 6, 'Debian 11 (bullseye)'],
  ['debian-12', 6, 'Debian 12 (bookworm)'],
  ['fedora-37', 6, 'Fedora® 37 Server'],
  ['fedora-38', 6, 'Fedora® 38 Server'],
  ['freebsd-11.1', 6, 'FreeBSD 11.1'],
  ['opensuse-tumbleweed', 10, 'openSUSE Tumbleweed'],
  ['ubuntu-20.04', 6, 'Ubuntu 20.04 (focal)'],
];

const OPTIONS = [
  '-l, --list  Show the templates',
  '--long  With more about each',
  '-o, --output FILE  The image to make',
  '--size SIZE  Of its disk, as 10G',
  '--format FORMAT  raw or qcow2',
  '--arch ARCH',
  '--no-check-signature',
  ...CUSTOMIZE_OPTIONS,
];

const GIB = 2 ** 30;
const shown = (bytes: number) => formatSize(bytes, libguestfsSize);

function listEntry([name, size, text]: (typeof TEMPLATES)[number], isLong: boolean): string {
  if (!isLong) return `${name.padEnd(24)} x86_64     ${text}\n`;
  return `${labels(
    [
      ['os-version', name],
      ['Full name', text],
      ['Architecture', 'x86_64'],
      ['Minimum/default size', shown(size * GIB)],
    ],
    { width: 25 },
  )}\n`;
}

/** `virt-builder`: makes a disk image with an installed system. */
export const virtBuilder = guestfsTool('virt-builder OS-VERSION', OPTIONS, async (process, given, progress) => {
  if (given.operands.length > 1) throw new LibvirtError('too many parameters, expecting ‘os-version’');
  if (given.operands.length === 0 && !given.has('list'))
    throw new LibvirtError('missing ‘os-version’. Use ‘--list’ to list available template names.');
  await process.sleep(1200);
  if (!reachesSite(process, MIRROR)) {
    await process.stderr.write(`curl: (6) Could not resolve host: ${MIRROR}\n`);
    throw new LibvirtError(`curl (download) command failed downloading ‘http://${MIRROR}/index.asc’`);
  }
  if (given.has('list'))
    await process.stdout.write(TEMPLATES.map((each) => listEntry(each, given.has('long'))).join(''));
  else await build(process, given, progress);
});

function plan(given: ParsedArgs) {
  const [name = '', arch = 'x86_64', size, format = 'raw'] = [
    given.operands[0],
    given.value('arch'),
    given.value('size'),
    given.value('format'),
  ];
  const least = (TEMPLATES.find(([known]) => known === name && arch === 'x86_64')?.[1] ?? 0) * GIB;
  if (!least)
    throw new LibvirtError(
      `cannot find os-version ‘${name}’ with architecture ‘${arch}’.\nUse --list to list available guest types.`,
    );
  const capacity = size === undefined ? least : /[bKMG]$/.test(size) && readQuantity(size, imageSize);
  if (!capacity || capacity > 2 ** 53) throw new LibvirtError(`${size}: cannot parse size field`);
  if (capacity < least)
    throw new LibvirtError(
      `images cannot be shrunk, the output size is too small for this image. Requested size = ${shown(capacity)}, minimum size = ${shown(least)}`,
    );
  if (format !== 'raw' && format !== 'qcow2')
    throw new LibvirtError(
      'output format should be ‘raw’ or ‘qcow2’. Use qemu-img convert to convert the output to another format.',
    );
  return {
    name,
    capacity,
    format,
    output: given.value('output') ?? `${name}.${format === 'raw' ? 'img' : format}`,
  } as const;
}

/** A template is fetched once. */
async function download(process: Process, name: string): Promise<void> {
  const cached = `${process.credentials.home}/.cache/virt-builder/${name}.x86_64.1`;
  if (exists(process.machine, cached)) return;
  const width = Math.max(0, (process.tty?.columns ?? 80) - 8);
  for (let tenth = 1; tenth <= 10; tenth++) {
    await process.sleep(600);
    const bar = '#'.repeat(Math.floor((width * tenth) / 10)).padEnd(width);
    if (process.stderr.isTerminal)
      await process.stderr.write(`\r${bar} ${(10 * tenth).toFixed(1).padStart(5)}%${tenth === 10 ? '\n' : ''}`);
  }
  onFiles(cached, () => storeFile(process, cached, '', { makeParents: true, as: process.credentials }));
}

async function build(process: Process, given: ParsedArgs, progress: Progress): Promise<void> {
  const { name, capacity, format, output } = plan(given);
  const path = absolute(process, output);
  const steps = [
    ...stepsOf(process, given),
    ...(given.has('root-password') ? [] : [passwordStep(process, 'root', 'random')]),
  ];
  const toOutput = (action: () => unknown) => {
    if (isImageLocked(process.world, process.machine, path))
      throw new LibvirtError(`qemu-img: '${output}': Failed to get "write" lock`);
    onFiles(`qemu-img: '${output}'`, action);
  };
  const simulated = name.startsWith('debian') ? 'debian-12' : 'centosstream-9';
  if (simulated !== name)
    await process.stderr.write(`virt-builder: warning: ${name} is not simulated: the image gets ${simulated}\n`);
  await progress(`Downloading: http://${MIRROR}/${name}.xz`);
  await download(process, name);
  await progress('Planning how to build this image');
  toOutput(() => listDirectory(process.machine, parentPath(path)));
  await progress('Uncompressing', 9000);
  await progress(`Resizing (using virt-resize) to expand the disk to ${shown(capacity)}`, 16_000);
  await progress('Opening the new disk', 4200);
  await progress('Setting a random seed');
  const system = await customize(process, installedSystem(process.world, process.machine, name), steps, progress);
  await progress('Finishing off', 1800);
  toOutput(() =>
    process.transact((world, host) => writeImage(world, host, path, { format, capacity, system }, process.credentials)),
  );
  const usable = capacity * 0.93;
  const rows: Labelled[] = [
    ['Output file', output],
    ['Output size', shown(capacity)],
    ['Output format', format],
    ['Total usable space', shown(usable)],
    ['Free space', `${shown(usable - SYSTEM_BYTES)} (${Math.round((1 - SYSTEM_BYTES / usable) * 100)}%)`],
  ];
  if (!given.has('quiet')) await process.stdout.write(labels(rows, { width: 30, align: 'right', between: ': ' }));
}
