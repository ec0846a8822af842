import { AUTHKEY } from '../../../corosync/authkey';
import { randomInteger } from '../../../kernel/random';
import { textOf } from '../../../machine/bytes';
import { FileError, normalizePath, removeFileIfThere, writeFile } from '../../../machine/files';
import type { Program } from '../../../shell/process';
import { failWith } from '../../kit/errors';
import { harmless, optionList } from '../../kit/options';
import { readCommandLine } from '../../kit/program';

const KEYGEN_USAGE = `Usage: corosync-keygen [-k <keyfile>] [-s size] [-m <randomfile>] [-l] [-h]
     -k / --key-file=<filename> -  Where the key goes
            (default /etc/corosync/authkey).
     -r / --random-file -  Where randomness comes from
            (default /dev/urandom).
     -l / --less-secure - Does nothing.
     -s / --size -  How many bytes the key has.
     -h / --help -  Print this help.

`;

const KEY_SIZE = { default: 256, least: 128, most: 4096 } as const;

export const keygen: Program = async (process) => {
  const options = await readCommandLine(process, {
    options: optionList(
      '-k, --key-file=VALUE',
      '-r, --random-file=VALUE',
      harmless('-l, --less-secure'),
      '-s, --size=VALUE',
      '-h, --help',
    ),
    answers: { help: KEYGEN_USAGE },
  });
  if (typeof options === 'number') {
    if (options !== 0) await process.stdout.write('Error parsing command line options.\n');
    return options;
  }
  const size = options.has('size') ? Number(options.value('size')) : KEY_SIZE.default;
  if (!Number.isInteger(size) || size < KEY_SIZE.least || size > KEY_SIZE.most) {
    return failWith(
      process,
      `corosync-keygen: Unsupported key size (supported <${KEY_SIZE.least},${KEY_SIZE.most}>)\n`,
    );
  }
  const path = options.value('key-file') ?? AUTHKEY;
  const source = options.value('random-file') ?? '/dev/urandom';
  await process.stdout.write('Corosync Cluster Engine Authentication key generator.\n');
  await process.stdout.write(`Gathering ${size * 8} bits for key from ${source}.\n`);
  if (source !== '/dev/urandom' && source !== '/dev/random') {
    return failWith(process, 'corosync-keygen: Failed to open random source: No such file or directory');
  }
  const written = process.transact((world, machine) => {
    try {
      const key = textOf(Uint8Array.from({ length: size }, () => randomInteger(world, 0, 255)));
      const time = world.epoch + world.now;
      const { uid, gid, groups } = process.credentials;
      const as = { uid, gid, groups };
      const file = normalizePath(path, process.cwd);
      removeFileIfThere(machine, file, time);
      writeFile(machine, file, key, { time, mode: 0o400, as });
      return null;
    } catch (error) {
      if (error instanceof FileError) return error.message;
      throw error;
    }
  });
  if (written !== null) return failWith(process, `corosync-keygen: Could not create ${path}: ${reasonOf(written)}`, 2);
  await process.stdout.write(`Writing corosync key to ${path}.\n`);
  return 0;
};

/** What went wrong without the path that a file error may begin with. */
function reasonOf(message: string): string {
  return message.replace(/^.*: /, '');
}
