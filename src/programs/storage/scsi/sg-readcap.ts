import { capacity } from '../../../servers/lio/backstores';
import { refuse } from '../../kit/errors';
import { harmless, optionList, refused } from '../../kit/options';
import { program } from '../../kit/program';
import { NOT_SCSI, openDrive } from './drive';
import { callOf } from './sg-options';

const BLOCK = 512;
const CALL = callOf('sg_readcap', '4.05 20200122');
const OPTIONS = optionList(
  '-b, --brief',
  harmless('-R, --readonly'),
  refused('-l, --long, --16', '-H, --hex', '-L, --lba=LBA', '-p, --pmi', '-r, --raw', '-v, --verbose', '-z, --zbc'),
);

const hex = (count: number) => `0x${count.toString(16)}`;

/** READ CAPACITY. It asks the target, so it shows a new size before the kernel has rescanned the disk. */
export const sg_readcap = program({ ...CALL, options: [...CALL.options, ...OPTIONS] }, async (process, given) => {
  const path = given.operands[0] ?? refuse('No DEVICE argument given');
  const { device, unit } =
    (await openDrive(process, path, (reason) => `sg_readcap: error opening file: ${path}: ${reason}`)) ??
    refuse(`read capacity(10): pass-through os error: ${NOT_SCSI.text}`, NOT_SCSI.status);

  const bytes = unit ? capacity(unit.machine, unit.backstore) : device.size;
  const blocks = Math.floor(bytes / BLOCK);
  if (given.has('brief')) return process.stdout.write(`${hex(blocks)} ${hex(BLOCK)}\n`);
  return process.stdout.write(`Read Capacity results:
   Last LBA=${blocks - 1} (${hex(blocks - 1)}), Number of logical blocks=${blocks}
   Logical block length=${BLOCK} bytes
Hence:
   Device size: ${bytes} bytes, ${(bytes / 2 ** 20).toFixed(1)} MiB, ${(bytes / 1e9).toFixed(2)} GB
`);
});
