import { stat } from '../../../machine/files';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { isUuid, newUuid, RawDevice } from '../storage-utils/raw-device';
import { spelledSize, utilLinuxTool, wrongUsage } from '../storage-utils/util-linux';
import { labelled } from './device';

const PAGE = 4096;

export const mkswap = utilLinuxTool(
  'mkswap [options] device [size]',
  optionList('-f, --force  also over a partition table', '-L, --label=LABEL', '-q, --quiet', '-U, --uuid=UUID'),
  async (process, given) => {
    const warn = (text: string) => process.stderr.write(given.has('quiet') ? '' : `mkswap: ${text}\n`);
    const uuid = given.value('uuid')?.toLowerCase() ?? newUuid(process);
    if (!isUuid(uuid)) refuse('mkswap: error: parsing UUID failed');
    const [path = wrongUsage('mkswap', 'error: Nowhere to set up swap on?'), kib] = given.operands;
    if (kib !== undefined && !/^\d+$/.test(kib)) refuse(`mkswap: invalid block count argument: '${kib}'`);
    const complaint = (reason: string) => `mkswap: cannot open ${path}: ${reason}`;
    const disk = await RawDevice.open(process, path, complaint);
    const size = Math.floor((kib === undefined ? disk.device.size : Number(kib) * 1024) / PAGE) * PAGE;
    if (size > disk.device.size)
      refuse(`mkswap: error: size ${size / 1024} KiB is larger than device size ${disk.device.size / 1024} KiB`);
    if (size < 10 * PAGE) refuse('mkswap: error: swap area needs to be at least 40 KiB');
    if (disk.isMounted || disk.device.holder === 'swap')
      refuse(`mkswap: error: ${path} is mounted; will not make swapspace`);
    if (disk.isBusy) refuse(complaint('Device or resource busy'));
    const old = disk.content();
    // The real one goes on and leaves both; here a disk begins with one content.
    if (old?.kind === 'partitions' && !given.has('force'))
      refuse(
        `mkswap: ${path}: warning: don't erase bootbits sectors\n        (${old.scheme} partition table detected). Use -f to force.`,
      );
    const mode = disk.isImage ? stat(process.machine, disk.device.name).mode : 0;
    if (mode & 0o077)
      await warn(`${path}: insecure permissions ${mode.toString(8).padStart(4, '0')}, fix with: chmod 0600 ${path}`);
    if (old && 'signature' in old) await warn(`${path}: warning: wiping old ${old.signature.type} signature.`);
    const label = given.value('label')?.slice(0, 15);
    if (label !== given.value('label')) await warn('Label was truncated.');
    const failure = await disk.write({
      kind: 'swap',
      size: size - PAGE,
      signature: labelled({ type: 'swap', uuid, version: '1' }, label),
    });
    if (failure) refuse(`mkswap: ${path}: unable to write signature page: ${failure}`);
    if (given.has('quiet')) return;
    await process.stdout.write(
      `Setting up swapspace version 1, size = ${spelledSize(size - PAGE)} (${size - PAGE} bytes)\n${label ? `LABEL=${label}` : 'no label'}, UUID=${uuid}\n`,
    );
  },
);
