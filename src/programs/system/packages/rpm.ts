import { entryOf } from '../../../kernel/records';
import { fileSize, lookup, realPath } from '../../../machine/files';
import { filesOf, knownPackage, ownerOf, uninstallPackage } from '../../../machine/packages/install';
import { placedFile } from '../../../machine/packages/placement';
import { offeredIn } from '../../../machine/packages/tool-set';
import { reloadDaemon } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import type { InstalledPackage } from '../../../world/machine';
import { popt } from '../../kit/dialects';
import { failWith, refuse } from '../../kit/errors';
import { type Labelled, labels } from '../../kit/labels';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { groupName, userName } from '../coreutils/accounts';
import { absolute } from '../coreutils/common';
import { formatDate } from '../coreutils/dates';
import { linkCount, listTime } from '../coreutils/file-listing';
import { modeString } from '../coreutils/modes';
import { isNamed } from './call';
import { unsimulatedPackageFile } from './package-file';
import { nvra, splitEpoch } from './text';

const specs = optionList(
  '-q, --query',
  '-a, --all',
  '-i, --info, --install',
  '-l, --list',
  '-f, --file',
  'config: -c, --configfiles',
  'docs: -d, --docfiles',
  '-R, --requires',
  '--provides',
  '--whatrequires',
  '--scripts',
  '--changelog',
  '--last',
  '-e, --erase',
  '-U, -F, --upgrade, --freshen',
  '-V, --verify',
  '--nodeps',
  '--test',
  '--quiet',
  '-v, --verbose',
  harmless('-h, --hash'),
  '--import',
  '--version',
  '--queryformat, --qf=VALUE',
);

/** `rpm` */
export const rpm = program(
  {
    options: specs,
    dialect: popt,
    answers: { version: 'RPM version 4.16.1.3\n' },
  },
  async (process, options) => {
    if (options.has('query')) return query(process, options);
    if (options.has('verify')) return verify(process, options);
    if (options.has('erase')) return erase(process, options);
    if (options.has('import')) return 0;
    if (options.has('upgrade') || options.has('info')) {
      for (const path of options.operands)
        await process.stderr.write(
          path.includes('://') || lookup(process.machine, absolute(process, path))
            ? `rpm: ${unsimulatedPackageFile(path)}\n`
            : `error: open of ${path} failed: No such file or directory\n`,
        );
      if (options.operands.length === 0) await process.stderr.write('rpm: no packages given for install\n');
      return options.operands.length === 0 ? 1 : options.operands.length;
    }
    refuse('RPM version 4.16.1.3\n\nUsage: rpm [-afgpqlsiv?] ...');
  },
);

/** The installed packages that an operand names: `pcs`, `pcs-0.11.5`, `pcs-0.11.5-2.el9.x86_64`. */
function installed(process: Process, name: string): InstalledPackage | undefined {
  const { packages } = process.machine;
  return (
    entryOf(packages, name) ??
    Object.values(packages).find((entry) => {
      const full = nvra(entry);
      return (
        full === name ||
        full.replace(/\.[^.]+$/, '') === name ||
        (full.startsWith(`${name}-`) && name.startsWith(`${entry.name}-`))
      );
    })
  );
}

async function query(process: Process, options: ParsedArgs): Promise<number> {
  const { packages } = process.machine;
  let status = 0;
  const print = async (hits: readonly InstalledPackage[]) => {
    if (options.has('quiet')) return;
    for (const entry of hits) await process.stdout.write(packageText(process, entry, options));
  };

  if (options.has('all')) {
    const hits = Object.values(packages).filter(
      ({ name }) => options.operands.length === 0 || options.operands.some((pattern) => isNamed(pattern, name)),
    );
    if (options.has('last')) hits.sort((a, b) => b.installedAt - a.installedAt);
    await print(hits);
  } else if (options.has('file')) {
    for (const operand of options.operands) {
      const found = await fileOwner(process, operand);
      if (found) await print([found]);
      else status++;
    }
  } else if (options.has('whatrequires')) {
    for (const operand of options.operands) {
      const users = Object.values(packages).filter(({ name }) =>
        knownPackage(process.machine, name)?.requires?.includes(operand),
      );
      if (users.length === 0) {
        await process.stdout.write(`no package requires ${operand}\n`);
        status++;
      }
      await print(users);
    }
  } else {
    if (options.operands.length === 0) return failWith(process, 'rpm: no arguments given for query');
    for (const operand of options.operands) {
      const found = installed(process, operand);
      if (found) await print([found]);
      else {
        if (!options.has('quiet')) await process.stdout.write(`package ${operand} is not installed\n`);
        status++;
      }
    }
  }
  return status;
}

/** Files of the package `setup` that come with the machine's image. */
const SETUP_FILE =
  /^\/etc\/(bashrc|environment|fstab|group|gshadow|host\.conf|hosts|motd|passwd|profile|protocols|services|shadow|shells)$/;

async function fileOwner(process: Process, operand: string): Promise<InstalledPackage | undefined> {
  const path = absolute(process, operand);
  if (!lookup(process.machine, path, { follow: false })) {
    await process.stderr.write(`error: file ${path}: No such file or directory\n`);
    return undefined;
  }
  const folder = path.slice(0, path.lastIndexOf('/')) || '/';
  const real = `${realPath(process.machine, folder)}/${path.slice(path.lastIndexOf('/') + 1)}`;
  const owner =
    ownerOf(process.machine, path) ?? ownerOf(process.machine, real) ?? (SETUP_FILE.test(real) ? 'setup' : undefined);
  if (owner === undefined) {
    await process.stdout.write(`file ${path} is not owned by any package\n`);
    return undefined;
  }
  return entryOf(process.machine.packages, owner);
}

/** A line of `rpm -qlv`. */
function longListing(process: Process, path: string): string {
  const { machine } = process;
  const inode = lookup(machine, path, { follow: false });
  if (!inode) return path;
  const owner = `${userName(machine, inode.uid).padEnd(8)} ${groupName(machine, inode.gid).padEnd(8)}`;
  const size = String(inode.kind === 'directory' ? 0 : fileSize(inode, machine)).padStart(20);
  const target = inode.kind === 'symlink' ? ` -> ${inode.target}` : '';
  return `${modeString(inode)} ${String(linkCount(inode)).padStart(4)} ${owner} ${size} ${listTime(process, inode.mtime)} ${path}${target}`;
}

function packageText(process: Process, entry: InstalledPackage, options: ParsedArgs): string {
  const format = options.value('queryformat');
  if (format) return formatQuery(process, entry, format);
  const { machine } = process;
  const known = knownPackage(machine, entry.name);
  const full = nvra(entry);
  if (options.has('info')) return information(process, entry);
  if (options.has('config')) {
    return (known?.files ?? [])
      .filter((file) => file.config)
      .map((file) => `${placedFile(machine, file).path}\n`)
      .join('');
  }
  if (options.has('list')) {
    const files = filesOf(machine, entry.name);
    return files.length === 0
      ? '(contains no files)\n'
      : files.map((path) => `${options.has('verbose') ? longListing(process, path) : path}\n`).join('');
  }
  if (options.has('docs') || options.has('scripts') || options.has('changelog')) return '';
  if (options.has('requires')) return (known?.requires ?? []).map((need) => `${need}\n`).join('');
  if (options.has('provides')) {
    const version = entry.version;
    return [`${entry.name} = ${version}`, `${entry.name}(x86-64) = ${version}`, ...(known?.provides ?? [])]
      .map((line) => `${line}\n`)
      .join('');
  }
  if (options.has('last'))
    return `${full.padEnd(45)} ${formatDate(process, entry.installedAt, '%a %d %b %Y %I:%M:%S %p %Z')}\n`;
  return `${full}\n`;
}

function tags(process: Process, entry: InstalledPackage): Readonly<Record<string, string>> {
  const known = knownPackage(process.machine, entry.name);
  const { epoch, rest } = splitEpoch(entry.version);
  const dash = rest.lastIndexOf('-');
  return {
    name: entry.name,
    version: rest.slice(0, dash),
    release: rest.slice(dash + 1),
    arch: entry.architecture,
    epoch: epoch ?? '(none)',
    epochnum: epoch ?? '0',
    summary: known?.summary ?? '',
    license: known?.license ?? '',
    size: String((known?.installed ?? 0) * 1024),
    vendor: 'CentOS',
    installtime: String(Math.floor(entry.installedAt / 1000)),
    nvra: nvra(entry),
    nevra: nvra(entry),
  };
}

function formatQuery(process: Process, entry: InstalledPackage, format: string): string {
  const values = tags(process, entry);
  return format
    .replace(/%(-?\d*)\{(\w+)(?::\w+)?\}/g, (_, width: string, tag: string) => {
      const value = entryOf(values, tag.toLowerCase()) ?? '(none)';
      const count = Math.abs(Number(width || 0));
      return width.startsWith('-') ? value.padEnd(count) : value.padStart(count);
    })
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t');
}

function information(process: Process, entry: InstalledPackage): string {
  const values = tags(process, entry);
  const known = knownPackage(process.machine, entry.name);
  const { rest } = splitEpoch(entry.version);
  const rows: Labelled[] = [
    ['Name', entry.name],
    ['Epoch', values.epoch === '(none)' ? undefined : values.epoch],
    ['Version', values.version ?? ''],
    ['Release', values.release ?? ''],
    ['Architecture', entry.architecture],
    ['Install Date', formatDate(process, entry.installedAt, '%a %d %b %Y %I:%M:%S %p %Z')],
    ['Group', 'Unspecified'],
    ['Size', values.size ?? ''],
    ['License', known?.license ?? 'GPLv2+'],
    ['Signature', 'RSA/SHA256, Key ID 05b555b38483c65d'],
    ['Source RPM', `${(known && offeredIn(process.world, known).source) ?? `${entry.name}-${rest}`}.src.rpm`],
    ['Build Host', 'x86-05.stream.rdu2.redhat.com'],
    ['Packager', 'builder@centos.org'],
    ['Vendor', 'CentOS'],
    ['URL', known?.url],
    ['Summary', known?.summary ?? ''],
  ];
  return `${labels(rows, { width: 12, between: ': ' })}Description :\n${known?.summary ?? ''}.\n`;
}

/** `rpm -V`: configuration files that aren't as installed. */
async function verify(process: Process, options: ParsedArgs): Promise<number> {
  let status = 0;
  const names = options.has('all') ? Object.keys(process.machine.packages).sort() : options.operands;
  for (const name of names) {
    const entry = installed(process, name);
    if (!entry) {
      await process.stdout.write(`package ${name} is not installed\n`);
      status = 1;
      continue;
    }
    for (const packaged of knownPackage(process.machine, entry.name)?.files ?? []) {
      const file = placedFile(process.machine, packaged);
      const there = lookup(process.machine, file.path, { follow: false });
      const mark = file.config ? 'c' : ' ';
      if (!there) {
        await process.stdout.write(`missing   ${mark} ${file.path}\n`);
        status = 1;
      } else if (there.kind === 'file' && file.kind === 'file') {
        const content = there.content !== file.content;
        const mode = there.mode !== file.mode;
        if (!content && !mode) continue;
        await process.stdout.write(
          `${content ? 'S' : '.'}${mode ? 'M' : '.'}${content ? '5' : '.'}....${content ? 'T' : '.'}.  ${mark} ${file.path}\n`,
        );
        status = 1;
      }
    }
  }
  return status;
}

async function erase(process: Process, options: ParsedArgs): Promise<number> {
  let status = 0;
  const gone: string[] = [];
  for (const operand of options.operands) {
    const entry = installed(process, operand);
    if (entry) gone.push(entry.name);
    else {
      await process.stderr.write(`error: package ${operand} is not installed\n`);
      status++;
    }
  }
  if (status > 0) return status;
  if (process.credentials.uid !== 0)
    return failWith(process, "error: can't create transaction lock on /var/lib/rpm/.rpm.lock (Permission denied)");
  const broken: string[] = [];
  for (const other of Object.values(process.machine.packages)) {
    if (gone.includes(other.name)) continue;
    for (const need of knownPackage(process.machine, other.name)?.requires ?? []) {
      const lost = gone.some((name) => name === need || knownPackage(process.machine, name)?.provides?.includes(need));
      if (lost) broken.push(`\t${need} is needed by (installed) ${nvra(other)}\n`);
    }
  }
  if (broken.length > 0 && !options.has('nodeps')) {
    await process.stderr.write(`error: Failed dependencies:\n${broken.join('')}`);
    return 1;
  }
  if (options.has('test')) return 0;
  const saved = process.transact((world, machine) => {
    const time = world.epoch + world.now;
    const kept = gone.flatMap((name) => uninstallPackage(machine, name, time));
    reloadDaemon(world, machine.name);
    return kept;
  });
  for (const path of saved) await process.stderr.write(`warning: ${path.replace(/\.rpmsave$/, '')} saved as ${path}\n`);
  return 0;
}
