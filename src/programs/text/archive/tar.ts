import manualPage from '../../../../content/man/commands/tar.txt?raw';
import { findGroup, findUser } from '../../../machine/accounts';
import { bytesOf, textOf } from '../../../machine/bytes';
import {
  changeMode,
  changeOwner,
  FileError,
  linkFile,
  lookup,
  makeDirectory,
  makeSymlink,
  normalizePath,
  pathFrom,
  removeFile,
  stat,
  writeFile,
} from '../../../machine/files';
import { contentOf } from '../../../machine/program-files';
import { fnmatch } from '../../../shell/fnmatch';
import type { Process, Program } from '../../../shell/process';
import type { Inode } from '../../../world/file';
import { helpFrom } from '../../kit/help';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { storeFile } from '../../kit/store-file';
import { absolute, changing, linesOf, openOperand, quoted } from '../../system/coreutils/common';
import { formatDate } from '../../system/coreutils/dates';
import { modeString } from '../../system/coreutils/modes';
import { type Codec, CodecError, isPackedBy, unpackWith } from './codec';
import { complaintOf } from './compressor';
import { type Member, readArchive, writeArchive } from './format';
import { CODECS } from './tarball';

const options = optionList(
  'create: -c, --create',
  'extract: -x, --extract, --get',
  'list: -t, --list',
  'append: -r, --append',
  'update: -u, --update',
  '-f, --file=ARCHIVE',
  '-C, --directory=DIR',
  '-v, --verbose',
  'gzip: -z, --gzip, --gunzip, --ungzip',
  'bzip2: -j, --bzip2',
  'xz: -J, --xz',
  'zstd: --zstd',
  'auto: -a, --auto-compress',
  'permissions: -p, --preserve-permissions, --same-permissions',
  'stdout: -O, --to-stdout',
  'keepOld: -k, --keep-old-files',
  'skipOld: --skip-old-files',
  harmless('--overwrite'),
  'touch: -m, --touch',
  'absolute: -P, --absolute-names',
  'dereference: -h, --dereference',
  'names: -T, --files-from=FILE',
  'excludeFrom: -X, --exclude-from=FILE',
  '--exclude=PATTERN',
  'strip: --strip-components=NUMBER',
  '--wildcards',
  'noOwner: --no-same-owner',
  harmless('--same-owner'),
  'noRecursion: --no-recursion',
  '--numeric-owner',
  'number: -b, --blocking-factor=BLOCKS',
  '--help',
  '--usage',
  '--version',
);
type TarOptions = ParsedArgs<(typeof options)[number]['key']>;

const hint = "Try 'tar --help' or 'tar --usage' for more information.\n";
const help = helpFrom(manualPage, 'Usage: tar [OPTION...] [FILE]...');
const UNRECOVERABLE = 'Error is not recoverable: exiting now';

/** A failure that ends tar with status 2. */
class TarError extends Error {}

export const tar: Program = async (process) => {
  const argv = oldStyle(process.argv);
  if (typeof argv === 'string') {
    await process.stderr.write(`tar: Old option '${argv}' requires an argument.\n${hint}`);
    return 2;
  }
  const given = await readCommandLine(process, {
    options,
    name: 'tar',
    usage: hint,
    status: 64,
    answers: { help, usage: help, version: 'tar (GNU tar) 1.34\n' },
    argv,
  });
  if (typeof given === 'number') return given;
  const work = new Tar(process, given);
  try {
    return await work.run();
  } catch (error) {
    if (!(error instanceof TarError)) throw error;
    await work.say(error.message);
    return 2;
  }
};

/** `tar xvf FILE`: letters without a dash, whose values follow in their order. The letter that lacks its value where one does. */
function oldStyle(argv: readonly string[]): string[] | string {
  const [name = 'tar', letters, ...rest] = argv;
  if (letters === undefined || letters.startsWith('-')) return [...argv];
  const words: string[] = [];
  for (const letter of letters) {
    const takesValue = options.some(({ short, value }) => short?.includes(letter) && value === 'required');
    if (!takesValue) words.push(`-${letter}`);
    else {
      const value = rest.shift();
      if (value === undefined) return letter;
      words.push(`-${letter}`, value);
    }
  }
  return [name, ...words, ...rest];
}

class Tar {
  #status = 0;
  #directory: string;
  #warnedRoot = false;

  constructor(
    readonly process: Process,
    readonly given: TarOptions,
  ) {
    this.#directory = process.cwd;
  }

  async say(message: string): Promise<void> {
    await this.process.stderr.write(`tar: ${message}\n`);
  }

  async #fail(message: string): Promise<void> {
    await this.say(message);
    this.#status = 2;
  }

  async run(): Promise<number> {
    const { given } = this;
    const modes = (['create', 'extract', 'list', 'append', 'update'] as const).filter((key) => given.has(key));
    if (modes.length > 1) {
      await this.say("You may not specify more than one '-Acdtrux', '--delete' or  '--test-label' option");
      await this.process.stderr.write(hint);
      return 2;
    }
    const [mode] = modes;
    if (mode === undefined) {
      await this.say("You must specify one of the '-Acdtrux', '--delete' or '--test-label' options");
      await this.process.stderr.write(hint);
      return 2;
    }
    for (const name of ['bzip2', 'xz', 'zstd'] as const) if (given.has(name)) await this.#demand(name);
    if (mode === 'extract' || mode === 'list') await this.#read(mode === 'list');
    else await this.#create(mode !== 'create');
    if (this.#status !== 0) await this.say('Exiting with failure status due to previous errors');
    return this.#status;
  }

  /** tar packs nothing itself: the program that does has to be installed. */
  async #demand(program: string): Promise<void> {
    if (lookup(this.process.machine, `/usr/bin/${program}`)) return;
    await this.process.stderr.write(
      `tar (child): ${program}: Cannot exec: No such file or directory\ntar (child): ${UNRECOVERABLE}\n`,
    );
    throw new TarError(`Child returned status 2\ntar: ${UNRECOVERABLE}`);
  }

  /** The one that an option names, else the one that fits. */
  async #codec(fits: (codec: Codec) => boolean): Promise<Codec | undefined> {
    const codec = CODECS.find(({ name }) => this.given.has(name)) ?? CODECS.find(fits);
    if (codec) await this.#demand(codec.name);
    return codec;
  }

  #path(name: string): string {
    return pathFrom(this.#directory, name);
  }

  async #enter(directory: string): Promise<void> {
    const path = this.#path(directory);
    const inode = lookup(this.process.machine, path, { as: this.process.credentials });
    if (inode?.kind !== 'directory')
      throw new TarError(
        `${directory}: Cannot open: ${inode ? 'Not a directory' : 'No such file or directory'}\ntar: ${UNRECOVERABLE}`,
      );
    this.#directory = path;
  }

  async #archive(): Promise<Uint8Array> {
    const name = this.given.value('file') ?? '-';
    try {
      return bytesOf(await (await openOperand(this.process, name)).readAll());
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new TarError(`${name}: Cannot open: ${error.text}\ntar: ${UNRECOVERABLE}`);
    }
  }

  // Writing

  async #create(adds: boolean): Promise<void> {
    const { process, given } = this;
    const file = given.value('file') ?? '-';
    const patterns = given.values('exclude');
    for (const list of given.values('excludeFrom')) patterns.push(...linesOf(await this.#text(list)));
    const names = [...given.operands];
    for (const list of given.values('names')) names.push(...linesOf(await this.#text(list)));
    if (names.length === 0) throw new TarError(`Cowardly refusing to create an empty archive\n${hint.trimEnd()}`);
    const old = adds ? await this.#archive() : new Uint8Array();
    if (CODECS.some((each) => isPackedBy(each, old)))
      throw new TarError(`Cannot update compressed archives\ntar: ${UNRECOVERABLE}`);
    const members = readArchive(old) ?? [];
    for (const directory of given.values('directory')) await this.#enter(directory);
    const shown = file === '-' ? process.stderr : process.stdout;
    for (const name of names) {
      for (const member of await this.#gather(name, patterns, file)) {
        members.push(member);
        if (given.has('verbose')) await shown.write(`${this.#line(member, given.count('verbose') > 1)}\n`);
      }
    }
    const plain = writeArchive(members);
    const codec = await this.#codec(
      ({ suffix }) => given.has('auto') && file.replace(/\.t(\w+)$/, '.$1').endsWith(suffix),
    );
    const text = textOf(codec ? codec.pack(plain) : plain);
    if (file === '-') {
      await process.stdout.write(text);
      return;
    }
    try {
      storeFile(process, absolute(process, file), text, changing(process));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new TarError(`${file}: Cannot open: ${error.text}\ntar: ${UNRECOVERABLE}`);
    }
  }

  async #text(name: string): Promise<string> {
    try {
      return await (await openOperand(this.process, name)).readAll();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new TarError(`${name}: Cannot open: ${error.text}\ntar: ${UNRECOVERABLE}`);
    }
  }

  async #gather(name: string, patterns: readonly string[], archive: string): Promise<Member[]> {
    const { process, given } = this;
    const base = name.replace(/\/+$/, '').replace(/^.*\//, '');
    const isLeftOut = patterns.some(
      (pattern) => fnmatch(pattern, base) || fnmatch(pattern.replace(/\/$/, ''), name.replace(/\/+$/, '')),
    );
    if (isLeftOut) return [];
    let inode: Inode;
    try {
      inode = stat(process.machine, this.#path(name), { as: process.credentials, follow: given.has('dereference') });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await this.#fail(`${name}: Cannot stat: ${error.text}`);
      return [];
    }
    if (inode.kind === 'socket') {
      await this.say(`${name}: socket ignored`);
      return [];
    }
    if (this.#path(name) === absolute(process, archive)) {
      await this.say(`${name}: file is the archive; not dumped`);
      return [];
    }
    const isFolder = inode.kind === 'directory';
    let stored = isFolder ? `${name.replace(/\/+$/, '')}/` : name;
    if (stored.startsWith('/') && !given.has('absolute')) {
      if (!this.#warnedRoot) await this.say("Removing leading `/' from member names");
      this.#warnedRoot = true;
      stored = stored.replace(/^\/+/, '') || './';
    }
    const member: Member = {
      name: stored,
      kind: inode.kind === 'directory' || inode.kind === 'symlink' ? inode.kind : 'file',
      mode: inode.mode,
      uid: inode.uid,
      gid: inode.gid,
      user: findUser(process.machine, inode.uid)?.name ?? '',
      group: findGroup(process.machine, inode.gid)?.name ?? '',
      time: Math.floor(inode.mtime / 1000),
      target: inode.kind === 'symlink' ? inode.target : '',
      content: inode.kind === 'file' ? bytesOf(contentOf(inode, normalizePath(this.#path(name)))) : new Uint8Array(),
    };
    const found = [member];
    if (inode.kind !== 'directory' || given.has('noRecursion')) return found;
    for (const entry of Object.keys(inode.entries).sort())
      found.push(...(await this.#gather(`${name.replace(/\/+$/, '')}/${entry}`, patterns, archive)));
    return found;
  }

  // Reading

  async #members(): Promise<Member[]> {
    let bytes = await this.#archive();
    const codec = await this.#codec((each) => isPackedBy(each, bytes));
    if (codec) {
      try {
        bytes = unpackWith(codec, bytes);
      } catch (error) {
        if (!(error instanceof CodecError)) throw error;
        const [text, status] = complaintOf(codec, 'stdin', error);
        await this.process.stderr.write(text);
        throw new TarError(`Child returned status ${status}\ntar: ${UNRECOVERABLE}`);
      }
    }
    if (bytes.length === 0) return [];
    const members = readArchive(bytes);
    if (members) return members;
    await this.#fail('This does not look like a tar archive');
    return [];
  }

  #line(member: Member, isLong: boolean): string {
    if (!isLong) return member.name;
    const kind = member.kind === 'link' ? 'file' : member.kind;
    const mode = modeString({ kind, mode: member.mode } as Inode).replace(/^./, (letter) =>
      member.kind === 'link' ? 'h' : letter,
    );
    const owner = this.given.has('numeric-owner')
      ? `${member.uid}/${member.gid}`
      : `${member.user || member.uid}/${member.group || member.gid}`;
    const size = String(member.content.length);
    const time = formatDate(this.process, member.time * 1000, '%Y-%m-%d %H:%M');
    const target =
      member.kind === 'symlink' ? ` -> ${member.target}` : member.kind === 'link' ? ` link to ${member.target}` : '';
    return `${mode} ${owner} ${size.padStart(Math.max(size.length, 18 - owner.length))} ${time} ${member.name}${target}`;
  }

  async #read(lists: boolean): Promise<void> {
    const { process, given } = this;
    const members = await this.#members();
    for (const directory of given.values('directory')) await this.#enter(directory);
    const wanted = given.operands.map((operand) => operand.replace(/\/+$/, ''));
    const found = new Set<string>();
    const excluded = given.values('exclude');
    const fits = (name: string, pattern: string) =>
      name === pattern || name.startsWith(`${pattern}/`) || (given.has('wildcards') && fnmatch(pattern, name));
    for (const member of members) {
      const name = member.name.replace(/\/+$/, '');
      const operand = wanted.find((pattern) => fits(name, pattern));
      if (wanted.length > 0 && operand === undefined) continue;
      if (operand !== undefined) found.add(operand);
      if (
        excluded.some((pattern) =>
          name
            .split('/')
            .some(
              (_, i, parts) =>
                fnmatch(pattern, parts.slice(0, i + 1).join('/')) || fnmatch(pattern, parts[i] as string),
            ),
        )
      )
        continue;
      if (lists) {
        await process.stdout.write(`${this.#line(member, given.has('verbose'))}\n`);
        continue;
      }
      const shown = given.has('stdout') ? process.stderr : process.stdout;
      if (given.has('verbose')) await shown.write(`${this.#line(member, given.count('verbose') > 1)}\n`);
      if (given.has('stdout')) await process.stdout.write(textOf(member.content));
      else await this.#extract(member);
    }
    for (const operand of given.operands) {
      if (!found.has(operand.replace(/\/+$/, ''))) await this.#fail(`${operand}: Not found in archive`);
    }
  }

  async #extract(member: Member): Promise<void> {
    const { process, given } = this;
    let name = member.name.replace(/\/+$/, '');
    if (name.startsWith('/') && !given.has('absolute')) {
      if (!this.#warnedRoot) await this.say("Removing leading `/' from member names");
      this.#warnedRoot = true;
      name = name.replace(/^\/+/, '');
    }
    if (name.split('/').includes('..') && !given.has('absolute')) {
      await this.#fail(`${member.name}: Member name contains '..'`);
      return;
    }
    name = name
      .split('/')
      .slice(Number(given.value('strip') ?? 0))
      .join('/');
    if (name === '') return;
    const path = this.#path(name);
    const keeps = given.has('keepOld') || given.has('skipOld');
    const isRoot = process.credentials.uid === 0;
    try {
      process.transact((_, machine) => {
        const change = changing(process);
        const time = given.has('touch') ? change.time : member.time * 1000;
        const parent = path.slice(0, path.lastIndexOf('/')) || '/';
        if (!lookup(machine, parent)) makeDirectory(machine, parent, { ...change, parents: true });
        const old = lookup(machine, path, { follow: false });
        if (member.kind === 'directory') {
          if (old?.kind !== 'directory') makeDirectory(machine, path, change);
        } else {
          if (old && keeps) throw new FileError('EEXIST', path);
          if (old) removeFile(machine, path, change);
          if (member.kind === 'symlink') makeSymlink(machine, member.target, path, change);
          else if (member.kind === 'link') linkFile(machine, this.#path(member.target), path, change);
          else writeFile(machine, path, textOf(member.content), change);
        }
        if (member.kind === 'symlink' || member.kind === 'link') return;
        const mode = isRoot || given.has('permissions') ? member.mode : member.mode & ~process.umask & 0o777;
        changeMode(machine, path, mode, change);
        if (isRoot && !given.has('noOwner')) {
          // Prefer the owner's name, since ids differ between machines.
          const uid = findUser(machine, member.user)?.uid ?? member.uid;
          const gid = findGroup(machine, member.group)?.gid ?? member.gid;
          changeOwner(machine, path, uid, gid, change);
        }
        stat(machine, path).mtime = time;
      });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (error.code === 'EEXIST' && given.has('skipOld')) return;
      const action =
        member.kind === 'symlink'
          ? `Cannot create symlink to ${quoted(member.target)}`
          : member.kind === 'directory'
            ? 'Cannot mkdir'
            : 'Cannot open';
      await this.#fail(`${name}: ${action}: ${error.text}`);
    }
  }
}
