import { deflateSync, Inflate, type Zippable, zipSync } from 'fflate';
import { bytesOf, textOf } from '../../../machine/bytes';
import {
  exists,
  FileError,
  listDirectory,
  look,
  makeDirectory,
  normalizePath,
  parentPath,
  readFile,
  writeFile,
} from '../../../machine/files';
import { fnmatch } from '../../../shell/fnmatch';
import { holding } from '../../../shell/memory';
import type { Process } from '../../../shell/process';
import { inflated } from '../../kit/inflate';
import { type Given, letters } from '../../kit/options';
import { refuse, tool } from '../../kit/refusal';
import { counted } from '../../kit/text';
import { absolute, changing } from '../../system/coreutils/common';
import { formatDate } from '../../system/coreutils/dates';

interface Member {
  readonly bytes: Uint8Array;
  readonly mode: number;
  /** `2023-05-08T10:00`, in no time zone. */
  readonly time: string;
  readonly deflated: boolean;
}

const UNIX = 3;
const END_RECORD = 22;

/** By the central directory, which has the modes and times that fflate's reader leaves out. */
function membersOf(process: Process, name: string): Map<string, Member> {
  const bytes = bytesOf(readFile(process.machine, absolute(process, name), process.credentials));
  const number = (at: number, size: number) =>
    bytes.subarray(at, at + size).reduceRight((sum, byte) => sum * 256 + byte, 0);
  const end = bytes.length - END_RECORD;
  if (number(end, 4) !== 0x06054b50) refuse(`[${name}]\n  End-of-central-directory signature not found.`, 9);
  const members = new Map<string, Member>();
  let size = 0;
  for (let at = number(end + 16, 4); number(at, 4) === 0x02014b50; ) {
    const [header, length, stamp, deflated] = [
      number(at + 42, 4),
      number(at + 28, 2),
      number(at + 12, 4),
      number(at + 10, 2) > 0,
    ];
    const data = bytes
      .subarray(header + 30 + number(header + 26, 2) + number(header + 28, 2))
      .subarray(0, number(at + 20, 4));
    const part = (shift: number, mask: number) => String((stamp >>> shift) & mask).padStart(2, '0');
    const time = `${1980 + (stamp >>> 25)}-${part(21, 15)}-${part(16, 31)}T${part(11, 31)}:${part(5, 63)}`;
    const content = deflated ? inflated(new Inflate(), data) : data;
    size = holding(size + content.length);
    members.set(textOf(bytes.subarray(at + 46, at + 46 + length)), {
      bytes: content,
      mode: number(at + 40, 2),
      time,
      deflated,
    });
    at += 46 + length + number(at + 30, 2) + number(at + 32, 2);
  }
  return members;
}

type Run = (process: Process, given: Given, archive: string, say: (line: string) => Promise<void>) => Promise<void>;

function zipTool(name: string, options: string, usage: string, run: Run) {
  return tool({ options: letters(options), usage: `${usage}\n`, status: 10 }, async (process, given) => {
    const typed = given.operands.shift() ?? refuse(usage, 10);
    const say = async (line: string) =>
      given.has('q') || given.has('p') ? undefined : process.stdout.write(`${line}\n`);
    try {
      await run(process, given, /\.[^/]*$/.test(typed) ? typed : `${typed}.zip`, say);
    } catch (error) {
      if (error instanceof FileError) refuse(`${name} I/O error: ${error.path}: ${error.text}`, 15);
      // fflate's errors have a number, and no class of their own.
      if (error instanceof Error && 'code' in error) refuse(`${name} error: ${error.message}`, 2);
      throw error;
    }
  });
}

export const zip = zipTool(
  'zip',
  'rq',
  'Usage: zip [-rq] zipfile file...',
  async (process, { has, operands }, archive, say) => {
    const { machine, credentials } = process;
    const target = absolute(process, archive);
    const members = exists(machine, target) ? membersOf(process, archive) : new Map<string, Member>();
    let added = 0;
    const add = async (typed: string): Promise<void> => {
      const path = absolute(process, typed);
      const inode = look(machine, path);
      if (inode?.kind !== 'file' && inode?.kind !== 'directory')
        return say(`\tzip warning: name not matched: ${typed}`);
      const isFolder = inode.kind === 'directory';
      const name = normalizePath(typed).slice(1) + (isFolder ? '/' : '');
      if (name !== '/' && path !== target) {
        const bytes = bytesOf(isFolder ? '' : readFile(machine, path, credentials));
        const saved = Math.round(100 - (100 * deflateSync(bytes).length) / bytes.length);
        await say(
          `${members.has(name) ? 'updating' : '  adding'}: ${name} (${saved > 0 ? `deflated ${saved}` : 'stored 0'}%)`,
        );
        members.set(name, {
          bytes,
          mode: inode.mode,
          time: formatDate(process, inode.mtime, '%FT%H:%M'),
          deflated: saved > 0,
        });
        added++;
      }
      if (has('r') && look(machine, path, { follow: false })?.kind === 'directory')
        for (const entry of listDirectory(machine, path, credentials)) await add(`${typed}/${entry}`);
    };
    for (const typed of operands) await add(typed);
    if (added === 0) refuse(`\nzip error: Nothing to do! (${archive})`, 12);
    const files: Zippable = {};
    for (const [name, { bytes, mode, time, deflated }] of members)
      files[name] = [bytes, { os: UNIX, attrs: mode << 16, mtime: time, level: deflated ? 6 : 0 }];
    process.transact((_, draft) => void writeFile(draft, target, textOf(zipSync(files)), changing(process)));
  },
);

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
      const shown = (value('d')?.replace(/\/?$/, '/') ?? '') + normalizePath(name).slice(1);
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
