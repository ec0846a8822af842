import {
  baseName,
  exists,
  FileError,
  makeDirectory,
  parentPath,
  readFile,
  removeFile,
  writeFile,
} from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { type Given, optionList } from '../../kit/options';
import { refuse, tool } from '../../kit/refusal';
import { counted } from '../../kit/text';
import { absolute, changing, openText } from '../../system/coreutils/common';

/** Lines have their ends. `at`: where the old ones are said to begin, from 0. */
interface Hunk {
  readonly at: number;
  readonly old: string[];
  readonly recent: string[];
  readonly text: string;
}

interface FilePatch {
  readonly names: readonly string[];
  readonly hunks: Hunk[];
}

const NONE = '/dev/null';

function readPatches(text: string, reverse: boolean): FilePatch[] {
  const lines: string[] = text.match(/[^\n]*\n(\\.*\n)?/g) ?? [];
  const turned = <T>(a: T, b: T): [T, T] => (reverse ? [b, a] : [a, b]);
  const nameIn = (line = '') => line.slice(4).replace(/[\t\n].*/s, '');
  const patches: FilePatch[] = [];
  for (let at = 0; at < lines.length; at++) {
    if (lines[at]?.startsWith('+++ '))
      patches.push({ names: turned(nameIn(lines[at - 1]), nameIn(lines[at])), hunks: [] });
    const [head, from, count = 1, newFrom, newCount = 1] =
      /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/.exec(lines[at] ?? '') ?? [];
    if (!head) continue;
    const [minus, plus, first] = [[] as string[], [] as string[], at];
    while (minus.length < Number(count) || plus.length < Number(newCount)) {
      const line = lines[++at] ?? '';
      if (!/^[-+ \n]/.test(line)) refuse(`patch: **** malformed patch at line ${at + 1}: ${line}`, 2);
      const content = line.replace(/^.|\n\\.*\n/g, '');
      if (line[0] !== '+') minus.push(content);
      if (line[0] !== '-') plus.push(content);
    }
    const [old, recent] = turned(minus, plus);
    patches.at(-1)?.hunks.push({
      at: Number(reverse ? newFrom : from) - Math.sign(old.length),
      old,
      recent,
      text: lines.slice(first, at + 1).join(''),
    });
  }
  return patches;
}

/** The place nearest to `near` at which these lines stand. */
function locate(lines: readonly string[], wanted: readonly string[], near: number): number | undefined {
  return [...lines.keys(), lines.length]
    .filter((at) => wanted.every((line, more) => lines[at + more] === line))
    .sort((a, b) => Math.abs(a - near) - Math.abs(b - near))[0];
}

/** Gives whether all of it fitted. */
async function patchFile(
  process: Process,
  { names, hunks }: FilePatch,
  { has, value, operands }: Given,
): Promise<boolean> {
  const isThere = (name: string) => exists(process.machine, absolute(process, name));
  const candidates = names
    .filter((name) => name !== NONE)
    .map((name) =>
      has('strip')
        ? name
            .split('/')
            .slice(Number(value('strip')))
            .join('/')
        : baseName(name),
    );
  const name = operands[0] ?? candidates.find(isThere) ?? candidates.at(-1) ?? '';
  const isNew = hunks.every(({ at, old }) => at === 0 && old.length === 0) && !isThere(name);
  if (!isNew && !isThere(name)) refuse("can't find file to patch\nPerhaps you used the wrong -p or --strip option?");
  const path = absolute(process, name);
  const before = isNew ? '' : readFile(process.machine, path, process.credentials);
  const lines: string[] = before.match(/[^\n]*\n|[^\n]+/g) ?? [];
  let [said, rejected, failed, grown] = [`${has('dry-run') ? 'checking' : 'patching'} file ${name}\n`, '', 0, 0];
  for (const [number, { at, old, recent, text }] of hunks.entries()) {
    const found = names[0] === NONE && before !== '' ? undefined : locate(lines, old, at + grown);
    if (found === undefined) {
      said += `Hunk #${number + 1} FAILED at ${at + grown + 1}.\n`;
      rejected += text;
      failed++;
      continue;
    }
    if (found !== at + grown)
      said += `Hunk #${number + 1} succeeded at ${found + 1} (offset ${counted(found - at - grown, 'line')}).\n`;
    lines.splice(found, old.length, ...recent);
    grown += recent.length - old.length;
  }
  if (failed)
    said += `${failed} out of ${counted(hunks.length, 'hunk')} FAILED${has('dry-run') ? '' : ` -- saving rejects to file ${name}.rej`}\n`;
  if (!has('dry-run'))
    process.transact((_, machine) => {
      const change = changing(process);
      makeDirectory(machine, parentPath(path), { ...change, parents: true });
      if (failed || has('backup')) writeFile(machine, `${path}.orig`, before, change);
      if (failed) writeFile(machine, `${path}.rej`, `--- ${name}\n+++ ${name}\n${rejected}`, change);
      if (names[1] === NONE && lines.length === 0) removeFile(machine, path, change);
      else writeFile(machine, path, lines.join(''), change);
    });
  await process.stdout.write(said);
  return failed === 0;
}

/** patch, for unified differences. A hunk may have moved, but its lines must all be there. */
export const patch = tool(
  {
    options: optionList(
      '-p, --strip=NUM',
      '-R, --reverse',
      '-i, --input=FILE',
      '-b, --backup',
      '-u, --unified',
      '--dry-run',
    ),
    status: 2,
  },
  async (process, given) => {
    const text = (await openText(process, given.value('input') ?? given.operands[1] ?? '-')) ?? refuse('', 2);
    const patches = readPatches(text, given.has('reverse'));
    if (patches.length === 0 && text !== '') refuse('patch: **** Only garbage was found in the patch input.', 2);
    let status = 0;
    try {
      for (const each of patches) if (!(await patchFile(process, each, given))) status = 1;
    } catch (error) {
      if (error instanceof FileError) refuse(`patch: **** Can't open file ${error.path} : ${error.text}`, 2);
      throw error;
    }
    return status;
  },
);
