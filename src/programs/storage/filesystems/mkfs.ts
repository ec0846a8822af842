import { exists } from '../../../machine/files';
import type { Program } from '../../../shell/process';
import { attempt, refuse } from '../../kit/errors';
import { ownSyntax } from '../../kit/own-syntax';
import { utilLinuxVersion, wrongUsage } from '../storage-utils/util-linux';

/** Runs the mkfs of a type. All words but those that name the type are that program's. */
export const mkfs: Program = ownSyntax({ works: '-t --type -h --help -V --version' }, (process, typed) =>
  attempt(process, async () => {
    const words = typed.flatMap((word) => /^(-t|--type)=?(.+)/.exec(word)?.slice(1) ?? word);
    const at = words.findIndex((word) => word === '-t' || word === '--type');
    const [, type = 'ext2'] = at < 0 ? [] : words.splice(at, 2);
    if (/^(-h|--help)$/.test(words.join(' ')))
      return process.stdout.write('\nUsage:\n mkfs [options] [-t <type>] [fs-options] <device> [<size>]\n');
    if (/^(-V|--version)$/.test(words.join(' ')))
      return process.stdout.write(`mkfs from ${utilLinuxVersion(process)}\n`);
    if (words.length === 0) wrongUsage('mkfs', 'no device specified');
    const helper = `/usr/sbin/mkfs.${type}`;
    if (!exists(process.machine, helper)) refuse(`mkfs: failed to execute mkfs.${type}: No such file or directory`);
    return process.run([helper, ...words]);
  }),
);
