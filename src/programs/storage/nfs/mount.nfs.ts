import { normalizePath, peekInode, realPath } from '../../../machine/files';
import { addProcess } from '../../../machine/systemd/processes';
import { configuredMountOptions } from '../../../servers/nfs/config';
import { commaList, optionValue } from '../../../servers/nfs/exports';
import { mountShare } from '../../../servers/nfs/mount';
import type { Process } from '../../../shell/process';
import { mountAttempt } from '../../../storage/mount';
import { followMount } from '../../../storage/mount-units';
import { refuse } from '../../kit/errors';
import { letters } from '../../kit/options';
import { program, programName } from '../../kit/program';

const USAGE = 'usage: mount.nfs remotetarget dir [-rvwh] [-o nfsoptions]';
const FAILED = 32;
const USUAL_MINUTES = 2;
const BACKGROUND_MINUTES = 10_000;
const PAUSE_MAX = 10_000;

/** Leaves the further attempts of a `bg` mount to a process that outlives the command. */
async function retryInBackground(process: Process, source: string, path: string, options: readonly string[]) {
  const name = programName(process);
  const argv = [`/usr/sbin/${name}`, source, path, '-o', [`retry=${BACKGROUND_MINUTES}`, ...options, 'fg'].join()];
  process.transact((world, machine) => {
    const unit = '-.slice';
    const child = machine.processes[addProcess(world, machine, { command: argv.join(' '), unit, ppid: 1 })];
    if (child) child.execute = { unit, argv, env: {}, cwd: '/', user: 'root' };
  });
  await process.stdout.write(`${name}: backgrounding "${source}"\n${name}: mount options: "${options}"\n`);
}

/** mount.nfs of nfs-utils: goes on trying while the server may yet come. */
export const mountNfs = program(
  { options: letters('rvwhnso:', { harmless: 'wn' }), usage: `${USAGE}\n`, answers: { h: `${USAGE}\n` } },
  async (process, given) => {
    const name = programName(process);
    const [source, place] = given.operands;
    if (source === undefined || place === undefined) refuse(USAGE);
    if (process.credentials.uid !== 0) refuse(`${name}: permission denied: no match for ${place} found in /etc/fstab`);
    const path = normalizePath(place, process.cwd);
    const options = [
      ...configuredMountOptions(process.machine, source.replace(/:.*/, ''), path),
      ...given.values('o').flatMap((list) => commaList(list)),
      ...(given.has('r') ? ['ro'] : []),
      ...(given.has('s') ? ['sloppy'] : []),
    ];
    const type = name.replace('mount.', '');
    const deadline = process.world.now + Number(optionValue(options, 'retry') ?? USUAL_MINUTES) * 60_000;
    for (let pause = 1000; ; pause = Math.min(PAUSE_MAX, 2 * pause)) {
      process.announce(mountAttempt({ source, target: path, type, options }));
      const kind = peekInode(process.machine, path)?.kind;
      if (kind !== 'directory')
        refuse(`${name}: mount point ${place} ${kind ? 'is not a directory' : 'does not exist'}`, FAILED);
      const target = realPath(process.machine, path);
      if (given.has('v'))
        await process.stdout.write(
          `${name}: trying text-based options '${[...options, `addr=${source.split(':')[0]}`]}'\n`,
        );
      const refusal = process.transact((world, machine) =>
        mountShare(world, machine, { source, target, type, options }),
      );
      if (!refusal) return process.transact((world, machine) => followMount(world, machine, target));
      if (!refusal.isPassing || process.world.now >= deadline) refuse(`${name}: ${refusal.text}`, FAILED);
      if (options.lastIndexOf('bg') > options.lastIndexOf('fg'))
        return retryInBackground(process, source, path, options);
      if (given.has('v')) await process.stderr.write(`${name}: mount(2): ${refusal.text}\n`);
      await process.sleep(pause);
    }
  },
);
