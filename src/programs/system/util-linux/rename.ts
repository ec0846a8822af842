import { baseName, exists, FileError, lookup, rename as move, parentPath } from '../../../machine/files';
import type { Program } from '../../../shell/process';
import { optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { absolute, changing } from '../coreutils/common';

const USAGE = `
Usage:
 rename [options] <expression> <replacement> <file>...

Rename files.

Options:
 -v, --verbose       explain what is being done
 -s, --symlink       act on the target of symlinks
 -n, --no-act        do not make any changes
 -o, --no-overwrite  don't overwrite existing files
 -i, --interactive   prompt before overwrite

 -h, --help          display this help
 -V, --version       display version

For more details see rename(1).
`;

/** rename of util-linux: the first place of a text in the files' names becomes another one. */
export const rename: Program = program(
  {
    options: optionList(
      '-v, --verbose',
      unsimulated('-s, --symlink'),
      '-n, --no-act',
      '-o, --no-overwrite',
      unsimulated('-i, --interactive'),
      '-h, --help',
      '-V, --version',
    ),
    usage: "Try 'rename --help' for more information.\n",
    order: 'first',
    answers: { help: USAGE, version: 'rename from util-linux 2.37.4\n' },
  },
  async (process, given) => {
    const [from, to, ...files] = given.operands;
    if (from === undefined || to === undefined || files.length === 0) {
      await process.stderr.write("rename: not enough arguments\nTry 'rename --help' for more information.\n");
      return 1;
    }
    let [renamed, failed] = [0, 0];
    for (const file of files) {
      const path = absolute(process, file);
      if (!lookup(process.machine, path, { as: process.credentials, follow: false })) {
        await process.stderr.write(`rename: ${file}: not accessible: No such file or directory\n`);
        failed++;
        continue;
      }
      const name = baseName(path);
      if (!name.includes(from)) continue;
      const wanted = name.replace(from, () => to);
      const shown = file.slice(0, file.length - name.length) + wanted;
      const target = `${parentPath(path).replace(/\/$/, '')}/${wanted}`;
      if (given.has('no-overwrite') && exists(process.machine, target)) continue;
      try {
        if (!given.has('no-act')) process.transact((_, machine) => move(machine, path, target, changing(process)));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await process.stderr.write(`rename: ${file}: rename to ${shown} failed: ${error.text}\n`);
        failed++;
        continue;
      }
      renamed++;
      if (given.has('verbose') || given.has('no-act')) await process.stdout.write(`\`${file}' -> \`${shown}'\n`);
    }
    if (failed > 0) return renamed > 0 ? 2 : 1;
    return renamed > 0 ? 0 : 4;
  },
);
