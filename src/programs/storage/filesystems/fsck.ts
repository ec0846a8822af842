import { exists, normalizePath } from '../../../machine/files';
import { devicePath, findDevice, isMounted, isTag } from '../../../storage/devices';
import { readFstab } from '../../../storage/fstab';
import { attempt } from '../../kit/errors';
import { letters } from '../../kit/options';
import { RawDevice } from '../storage-utils/raw-device';
import { utilLinuxTool, utilLinuxVersion } from '../storage-utils/util-linux';

const HANDED_ON = 'afnpvy';

/** Runs the fsck of each file system's type: of those that are named, or of those that fstab wants checked. */
export const fsck = utilLinuxTool(
  'fsck [options] -- [fs-options] [<filesystem> ...]',
  letters(`AMNRTVt:${HANDED_ON}`),
  async (process, given) => {
    const { machine, cwd, stdout } = process;
    if (!given.has('T')) await stdout.write(`fsck from ${utilLinuxVersion(process)}\n`);
    const options = [
      ...[...HANDED_ON].filter(given.has).map((letter) => `-${letter}`),
      ...given.operands.filter((word) => word.startsWith('-')),
    ];
    const named = given.operands.filter((word) => !word.startsWith('-'));
    const { entries } = readFstab(machine);
    const due = entries
      .filter(({ pass, target }) => pass > 0 && !(given.has('R') && target === '/'))
      .map(({ target }) => target);
    let status = 0;
    for (const name of named.length > 0 ? named : due) {
      const source = entries.find(({ target }) => target === normalizePath(name, cwd))?.source ?? name;
      const device = findDevice(machine, isTag(source) ? source : normalizePath(source, cwd));
      if (device && given.has('M') && isMounted(machine, device)) continue;
      const path = device ? devicePath(device) : source;
      let type: string | undefined;
      // What can't be opened is left to the checker to complain of.
      await attempt(process, async () => {
        type = (await RawDevice.open(process, path, () => '')).visibleSignature?.type;
      });
      const checker = `fsck.${type ?? given.value('t') ?? 'ext2'}`;
      if (!exists(machine, `/usr/sbin/${checker}`)) continue;
      if (given.has('N') || given.has('V'))
        await stdout.write(`[/usr/sbin/${checker} (1) -- ${name}] ${[checker, ...options, path].join(' ')} \n`);
      if (!given.has('N')) status |= await process.run([`/usr/sbin/${checker}`, ...options, path]);
    }
    return status;
  },
);
