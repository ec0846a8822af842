import { textOf } from '../../../machine/bytes';
import { exists, makeDirectory, normalizePath, parentPath, writeFile } from '../../../machine/files';
import { fnmatch } from '../../../shell/fnmatch';
import { refuse } from '../../kit/errors';
import { counted } from '../../kit/text';
import { absolute, changing } from '../../system/coreutils/common';
import { type Member, membersOf, zipTool } from './zip-format';

function listing(members: readonly [string, Member][]): string {
  const size = (bytes: number) => String(bytes).padStart(9);
  const rows = members.map(
    ([name, { bytes, time }]) => `${size(bytes.length)}  ${time.replace(/(\d+)-(.*)T/, '$2-$1 ')}   ${name}\n`,
  );
  const total = size(members.reduce((sum, [, { bytes }]) => sum + bytes.length, 0));
  return `  Length      Date    Time    Name\n---------  ---------- -----   ----\n${rows.join('')}${'---------'.padEnd(30)}-------\n${total.padEnd(30)}${counted(members.length, 'file')}\n`;
}

export const unzip = zipTool(
  'unzip',
  'lnopqd:',
  'Usage: unzip [-lnopq] file[.zip] [list] [-d exdir]',
  async (process, { has, value, operands }, archive, say) => {
    if (!exists(process.machine, absolute(process, archive)))
      refuse(`unzip:  cannot find or open ${archive}, ${archive}.zip or ${archive}.ZIP.`, 9);
    await say(`Archive:  ${archive}`);
    const members = [...membersOf(process, archive)].filter(
      ([name]) => operands.length === 0 || operands.some((pattern) => fnmatch(pattern, name)),
    );
    if (members.length === 0) refuse(`caution: filename not matched:  ${operands.join(' ')}`, 11);
    if (has('l')) return process.stdout.write(listing(members));
    if (has('p')) return process.stdout.write(members.map(([, { bytes }]) => textOf(bytes)).join(''));
    let answer = has('o') ? 'A' : has('n') ? 'N' : '';
    const mayReplace = async (name: string) => {
      if (answer !== 'A' && answer !== 'N') {
        await process.stderr.write(`replace ${name}? [y]es, [n]o, [A]ll, [N]one: `);
        answer = ((await process.stdin.readLine()) ?? 'N').charAt(0);
      }
      return answer === 'A' || answer === 'y';
    };
    for (const [name, { bytes, mode, deflated }] of members) {
      const shown = (value('d')?.replace(/(?<=[^/])$/, '/') ?? '') + normalizePath(name).slice(1);
      const [path, isFolder] = [absolute(process, shown), name.endsWith('/')];
      if (exists(process.machine, path) && (isFolder || !(await mayReplace(shown)))) continue;
      process.transact((_, machine) => {
        makeDirectory(machine, isFolder ? path : parentPath(path), { ...changing(process), parents: true });
        if (!isFolder) writeFile(machine, path, textOf(bytes), { ...changing(process), mode: mode & 0o777 || 0o644 });
      });
      await say(
        isFolder ? `   creating: ${shown}/` : `${deflated ? '  inflating' : ' extracting'}: ${shown.padEnd(22)}  `,
      );
    }
  },
);
