import { normalizePath } from '../../../machine/files';
import { blockDevices, deviceNamed, devicePath, findDevice } from '../../../storage/devices';
import { mountsOf, mountTable } from '../../../storage/mounts';
import { usage } from '../../../storage/space';
import type { Machine } from '../../../world/machine';
import type { BlockDevice } from '../../../world/storage';
import { refuse } from '../../kit/errors';
import { type Branch, chooseFields, columnComplaint, type Field, flat, listing } from '../../kit/listing';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { formatOf, LISTING_OPTIONS, sizeText, usageFields } from './listing';

/** lsblk asks udev, not the disk: what another machine has written isn't here yet. */
function deviceFields(machine: Machine, inBytes: boolean, asPaths: boolean): readonly Field<BlockDevice>[] {
  const targets = (device: BlockDevice) =>
    device.holder === 'swap'
      ? ['[SWAP]']
      : mountsOf(machine, device)
          .map(({ target }) => target)
          .reverse();
  const diskOf = (device: BlockDevice) => (device.partition && deviceNamed(machine, device.below[0] ?? '')) || device;
  const flag = (name: string, isSet: (device: BlockDevice) => unknown): Field<BlockDevice> => ({
    name,
    align: 'right',
    json: 'boolean',
    value: (device) => (isSet(device) ? '1' : '0'),
  });
  const texts: Record<string, (device: BlockDevice) => string | undefined> = {
    KNAME: ({ name }) => name,
    PATH: devicePath,
    PKNAME: ({ below }) => below[0],
    'MAJ:MIN': ({ major, minor }) => `${String(major).padStart(3)}:${String(minor).padEnd(3)}`,
    TYPE: ({ type }) => type,
    MOUNTPOINT: (device) => targets(device)[0],
    FSTYPE: ({ signature }) => signature?.type,
    FSVER: ({ signature }) => signature?.version,
    LABEL: ({ signature }) => signature?.label,
    UUID: ({ signature }) => signature?.uuid,
    PTTYPE: (device) => diskOf(device).table?.scheme,
    PTUUID: (device) => diskOf(device).table?.id,
    PARTTYPE: ({ partition }) => partition?.type.replace(/^0?(..?)$/, '0x$1'),
    PARTUUID: ({ partition }) => partition?.uuid,
    PARTLABEL: ({ partition }) => partition?.name,
    VENDOR: ({ drive }) => drive?.vendor.padEnd(drive.address ? 8 : 0),
    MODEL: ({ drive }) => drive?.model,
    SERIAL: ({ drive }) => drive?.serial,
    WWN: (device) => diskOf(device).drive?.wwn?.replace(/^/, '0x'),
    HCTL: ({ drive }) => drive?.address?.padEnd(10),
    TRAN: ({ drive }) => drive?.transport,
  };
  const usageOf = (device: BlockDevice) => {
    const [mount] = mountsOf(machine, device);
    return mount && usage(machine, mountTable(machine), mount);
  };
  return [
    { name: 'NAME', tree: true, value: (device) => (asPaths ? devicePath(device) : (device.mapping ?? device.name)) },
    {
      name: 'SIZE',
      align: 'right',
      preferredWidth: 5,
      ...(inBytes && { json: 'number' }),
      value: ({ size }) => sizeText(size, inBytes),
    },
    { name: 'MOUNTPOINTS', json: 'list', value: (device) => targets(device).join('\n') },
    { name: 'REV', align: 'right', value: ({ drive }) => drive?.revision?.padEnd(4) ?? '' },
    { name: 'OPT-IO', align: 'right', json: 'number', value: ({ optimalIo = 0 }) => String(optimalIo) },
    flag('RM', ({ type }) => type === 'rom'),
    flag('RO', ({ readOnly }) => readOnly),
    ...Object.entries(texts).map(([name, text]) => ({ name, value: (device: BlockDevice) => text(device) ?? '' })),
    ...usageFields('FS', usageOf, inBytes),
  ];
}

const COLUMNS = {
  usual: 'NAME MAJ:MIN RM SIZE RO TYPE MOUNTPOINTS',
  fs: 'NAME FSTYPE FSVER LABEL UUID FSAVAIL FSUSE% MOUNTPOINTS',
  scsi: 'NAME HCTL TYPE VENDOR MODEL REV SERIAL TRAN',
};

/** The columns that the real tool's `--help` lists. */
const REAL_COLUMNS = `ALIGNMENT DISC-ALN DAX DISC-GRAN DISC-MAX DISC-ZERO FSAVAIL FSROOTS FSSIZE FSTYPE FSUSED FSUSE% FSVER
  GROUP HCTL HOTPLUG KNAME LABEL LOG-SEC MAJ:MIN MIN-IO MODE MODEL NAME OPT-IO OWNER PARTFLAGS PARTLABEL
  PARTTYPE PARTTYPENAME PARTUUID PATH PHY-SEC PKNAME PTTYPE PTUUID RA RAND REV RM RO ROTA RQ-SIZE SCHED
  SERIAL SIZE START STATE SUBSYSTEMS MOUNTPOINT MOUNTPOINTS TRAN TYPE UUID VENDOR WSAME WWN ZONED ZONE-SZ
  ZONE-WGRAN ZONE-APP ZONE-NR ZONE-OMAX ZONE-AMAX`;

const OPTIONS = optionList(
  harmless('-a, --all'),
  unsimulated('-i, --ascii', '-x, --sort=COLUMN', '-M, --merge'),
  '-d, --nodeps',
  '-e, --exclude=LIST',
  '-I, --include=LIST',
  '-f, --fs',
  '-p, --paths',
  '-s, --inverse',
  '-S, --scsi',
);

/** lsblk of util-linux */
export const lsblk = program(gnu([...LISTING_OPTIONS, ...OPTIONS]), async (process, options) => {
  const { machine } = process;
  const usual = COLUMNS[options.has('scsi') ? 'scsi' : options.has('fs') ? 'fs' : 'usual'].split(' ');
  const fields = chooseFields(
    deviceFields(machine, options.has('bytes'), options.has('paths')),
    usual,
    options.value('output'),
  );
  if (typeof fields === 'string') refuse(`lsblk: ${columnComplaint(fields, REAL_COLUMNS)}`);
  const all = blockDevices(machine).toSorted((a, b) => a.major - b.major || a.minor - b.minor);
  const hangsOn = (child: BlockDevice, parent: BlockDevice) =>
    options.has('inverse') ? parent.below.includes(child.name) : child.below.includes(parent.name);
  const branch = (item: BlockDevice): Branch<BlockDevice> => ({
    item,
    below: options.has('nodeps') || options.has('scsi') ? [] : all.filter((child) => hangsOn(child, item)).map(branch),
  });
  const isAmong = (key: 'include' | 'exclude', { major }: BlockDevice) =>
    options.value(key)?.split(',').includes(String(major));
  const asked = options.operands.map((operand) => findDevice(machine, normalizePath(operand, process.cwd)));
  const missing = options.operands.filter((_, at) => !asked[at]);
  for (const operand of missing) await process.stderr.write(`lsblk: ${operand}: not a block device\n`);
  const tops =
    asked.length > 0
      ? asked.flatMap((device) => device ?? [])
      : all.filter((device) => !all.some((other) => hangsOn(device, other)));
  const tree = tops
    .filter(
      (device) =>
        (!options.has('scsi') || device.drive?.address) &&
        isAmong('include', device) !== false &&
        !isAmong('exclude', device),
    )
    .map(branch);
  if (tree.length > 0)
    await process.stdout.write(
      listing('blockdevices', fields, options.has('list') ? flat(tree) : tree, formatOf(options), !options.has('bare')),
    );
  return missing.length === 0 ? 0 : missing.length === asked.length ? 32 : 64;
});
