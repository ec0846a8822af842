import { normalizePath, peekInode, realPath } from '../../../machine/files';
import { commaList, optionValue } from '../../../servers/nfs/exports';
import { mountShare } from '../../../servers/nfs/mount';
import { followMount } from '../../../storage/mount-units';
import { refuse, tool } from '../../kit/errors';
import { letters } from '../../kit/options';
import { programName } from '../../kit/program';

const USAGE = 'usage: mount.nfs remotetarget dir [-rvwh] [-o nfsoptions]';
const FAILED = 32;
const USUAL_MINUTES = 2;
const PAUSE_MAX = 10_000;

/** mount.nfs of nfs-utils: goes on trying while the server may yet come. */
export const mountNfs = tool(
  { options: letters('rvwho:', { harmless: 'w' }), usage: `${USAGE}\n`, answers: { h: `${USAGE}\n` } },
  async (process, given) => {
    const name = programName(process);
    const [source, place] = given.operands;
    if (source === undefined || place === undefined) refuse(USAGE);
    if (process.credentials.uid !== 0) refuse(`${name}: permission denied: no match for ${place} found in /etc/fstab`);
    const path = normalizePath(place, process.cwd);
    const options = [...given.values('o').flatMap((list) => commaList(list)), ...(given.has('r') ? ['ro'] : [])];
    const deadline = process.world.now + Number(optionValue(options, 'retry') ?? USUAL_MINUTES) * 60_000;
    for (let pause = 1000; ; pause = Math.min(PAUSE_MAX, 2 * pause)) {
      const kind = peekInode(process.machine, path)?.kind;
      if (kind !== 'directory')
        refuse(`${name}: mount point ${place} ${kind ? 'is not a directory' : 'does not exist'}`, FAILED);
      const target = realPath(process.machine, path);
      if (given.has('v'))
        await process.stdout.write(
          `${name}: trying text-based options '${[...options, `addr=${source.split(':')[0]}`]}'\n`,
        );
      const refusal = process.transact((world, machine) =>
        mountShare(world, machine, { source, target, type: name.replace('mount.', ''), options }),
      );
      if (!refusal) return process.transact((world, machine) => followMount(world, machine, target));
      if (!refusal.isPassing || process.world.now >= deadline) refuse(`${name}: ${refusal.text}`, FAILED);
      if (given.has('v')) await process.stderr.write(`${name}: mount(2): ${refusal.text}\n`);
      await process.sleep(pause);
    }
  },
);
