import { notSimulated } from '../../../kernel/support';
import { profileOf } from '../../../machine/distribution/profile';
import {
  errorText,
  exists,
  normalizePath,
  peekInode,
  readFileIfThere,
  realPath,
  volumeAt,
} from '../../../machine/files';
import { isAddress } from '../../../network/addresses';
import { resolveHost, reverseLookup } from '../../../network/resolve';
import { clientNetwork } from '../../../servers/nfs/access';
import {
  byPrecedence,
  clientKind,
  commaList,
  type Export,
  etabLine,
  flagsOf,
  givenFsid,
  optionProblem,
  readExports,
  spelledOut,
  unsimulatedParts,
} from '../../../servers/nfs/exports';
import { ETAB, keepLines, NFSD, namesIn, STATE } from '../../../servers/nfs/state';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { letters, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';

const USAGE = 'usage: exportfs [-adfhioruvs] [host:/path]\n';
const LOCK = `${STATE}/.etab.lock`;
const PATH_WIDTH = 14;

const nameOf = ({ client, path }: Export) => `${client || '*'}:${path}`;

function duplicateLines(entry: Export, first: Export): string[] {
  const [own, earlier] = [entry, first].map((each) => `\t${nameOf(each)} (0x${flagsOf(each).toString(16)})`);
  if (own === earlier) return ['duplicated export entries:', `\t${nameOf(entry)}`, `\t${nameOf(first)}`];
  return ['incompatible duplicated export entries:', `${own} [IGNORED]`, `${earlier}`];
}

/** One run's reading of exports. It goes on after an error, which decides its exit status. */
class Reading {
  status = 0;

  constructor(readonly process: Process) {}

  async warn(text: string): Promise<[]> {
    await this.process.stderr.write(`exportfs: ${text}\n`);
    return [];
  }

  fail(text: string): Promise<[]> {
    this.status = 1;
    return this.warn(text);
  }

  async file(path: string): Promise<Export[]> {
    const { machine } = this.process;
    const { entries, warnings, error } = readExports(
      readFileIfThere(machine, path) ?? '',
      path,
      profileOf(machine).nfs.warnsOfSubtreeCheck,
    );
    // The real table has its entries in reverse order.
    for (const warning of path === ETAB ? warnings.toReversed() : warnings) await this.warn(warning);
    if (error) await this.fail(error);
    return entries;
  }

  /** /etc/exports and /etc/exports.d. */
  async configured(): Promise<Export[]> {
    const further = namesIn(this.process.machine, '/etc/exports.d').filter((name) => /^[^.].*\.exports$/.test(name));
    const all: Export[] = [];
    for (const path of ['/etc/exports', ...further.map((name) => `/etc/exports.d/${name}`)]) {
      for (const entry of await this.file(path)) {
        // exportfs looks a client up, and tries again when it creates the entry.
        const [resolved] = await this.#resolved(entry);
        if (!resolved) {
          await this.#resolved(entry);
          continue;
        }

        const known = { ...resolved, client: this.#canonical(resolved.client) };
        const first = all.find((other) => nameOf(other) === nameOf(known));
        if (first) for (const line of duplicateLines(known, first)) await this.fail(line);
        else all.push(known);
      }
    }
    return all;
  }

  #canonical(client: string): string {
    if (clientKind(client) !== 'host' || isAddress(client)) return client;

    const { world, machine } = this.process;
    const [address = ''] = resolveHost(world, machine.name, client);
    return reverseLookup(world, machine.name, address) ?? client;
  }

  /** Two names of one host mean the same client. */
  isSame(a: Export, b: Export): boolean {
    return a.path === b.path && this.#canonical(a.client || '*') === this.#canonical(b.client || '*');
  }

  async operands(given: ParsedArgs): Promise<Export[]> {
    const options = commaList(given.value('o'));
    const problem = optionProblem(options, 'command line', 0);
    if (problem) return this.fail(problem);
    const all: Export[] = [];
    for (const operand of given.operands) {
      const [, client = '', path] = /^([^:\s()"#]*):(\/.*)$/.exec(operand) ?? [];
      if (operand.startsWith('[')) await this.fail(notSimulated('NFS over IPv6'));
      else if (path === undefined) await this.fail(`Invalid export syntax: ${operand}`);
      else all.push(...(await this.#resolved({ client, path: normalizePath(path), options }, given.has('u'))));
    }
    return all;
  }

  async #resolved(entry: Export, isLeaving = false): Promise<Export[]> {
    const { world, machine } = this.process;
    const { client, path } = entry;
    const kind = !isLeaving && clientKind(client);
    if (kind === 'host' && resolveHost(world, machine.name, client).length === 0)
      return this.warn(`Failed to resolve ${client}`);
    if (kind === 'network' && !clientNetwork(client)) {
      const [address, mask = ''] = client.split('/');
      if (!clientNetwork(`${address}/0`)) return this.fail(`Invalid IP address ${address}`);
      return this.fail(
        `Invalid ${/^[\d.]*\./.test(mask) ? `netmask \`${mask}' for ${address}` : `prefix \`${mask}' for ${client}`}`,
      );
    }

    const whole = normalizePath(path, this.process.cwd);
    return [{ ...entry, path: exists(machine, whole) ? realPath(machine, whole) : path }];
  }

  /** What can't be served is entered all the same: its directory may come later. */
  async check(entry: Export): Promise<void> {
    const { machine } = this.process;
    const { path } = entry;
    const kind = peekInode(machine, normalizePath(path, this.process.cwd))?.kind;
    const type = volumeAt(machine, path)?.type;
    for (const part of unsimulatedParts(machine, entry)) await this.warn(`warning: ${notSimulated(part)}`);
    if (!kind) await this.fail(`Failed to stat ${path}: ${errorText.ENOENT}`);
    else if (kind !== 'directory') await this.fail(`${path} is not a directory. Remote access will fail`);
    else if (type === 'nfs') await this.fail(`${path} does not support NFS export`);
    else if (type === 'tmpfs' && givenFsid(entry) === undefined)
      await this.fail(`${path} requires fsid= for NFS export`);
  }
}

/** Only a kernel that can be asked says that `secure` may differ from flavour to flavour. */
const hasKernelServer = (machine: Process['machine']) => exists(machine, `${NFSD}/threads`);

function listed({ machine }: Process, entry: Export, given: ParsedArgs): string {
  const { path, client } = entry;
  const words = spelledOut(entry, true).filter((word) => word !== 'secure' || hasKernelServer(machine));
  const options = `(${words.join(',')})`;
  if (given.has('s')) return `${path}  ${client || '*'}${options}\n`;
  const head = path.length > PATH_WIDTH ? `${path}\n\t` : path.padEnd(PATH_WIDTH);
  return `${head}\t${clientKind(client) === 'world' ? '<world>' : client}${given.has('v') ? options : ''}\n`;
}

async function withdrawn(reading: Reading, given: ParsedArgs): Promise<Export[]> {
  const table = await reading.file(ETAB);
  if (given.has('a')) return [];

  const leaving = await reading.operands(given);
  for (const entry of leaving) {
    const name = nameOf(entry);
    if (!table.some((other) => reading.isSame(other, entry)))
      await reading.fail(`Could not find '${name}' to unexport.`);
    else if (given.has('v')) await reading.process.stdout.write(`unexporting ${name}\n`);
  }
  return table.filter((entry) => !leaving.some((other) => reading.isSame(other, entry)));
}

async function extended(reading: Reading, given: ParsedArgs): Promise<Export[]> {
  const configured = given.has('i') ? [] : await reading.configured();
  if (configured.length === 0 && given.has('v') && !given.has('i')) await reading.warn('No file systems exported!');
  const withConfigured = (entry: Export) => ({
    ...entry,
    options: [...(configured.find((other) => reading.isSame(other, entry))?.options ?? []), ...entry.options],
  });
  const added =
    given.operands.length > 0 ? (await reading.operands(given)).map(withConfigured) : byPrecedence(configured);
  for (const entry of added) {
    if (given.has('v')) await reading.process.stdout.write(`exporting ${entry.client}:${entry.path}\n`);
    await reading.check(entry);
  }
  const kept = given.has('r') ? [] : await reading.file(ETAB);
  return [...added, ...kept.filter((entry) => !added.some((other) => reading.isSame(other, entry)))];
}

/** exportfs of nfs-utils: keeps the table of what is exported, whether a server runs or not. */
export const exportfs = program(
  { options: letters('afhio:ruvs'), usage: USAGE, answers: { h: USAGE } },
  async (process, given) => {
    const isAll = given.has('a') || given.has('r');
    if (isAll && given.operands.length > 0) refuse('exportfs: extra arguments are not permitted with -a or -r');
    if (given.has('i') && (isAll || given.has('u'))) refuse('exportfs: -i not meaningful with -a, -r or -u');
    if (given.has('r') && given.has('u')) refuse('exportfs: -r and -u are incompatible');
    if (process.credentials.uid !== 0)
      refuse(`exportfs: could not open ${LOCK} for locking: errno 13 (${errorText.EACCES})`);
    const reading = new Reading(process);
    if (!isAll && given.operands.length === 0) {
      if (given.has('f')) process.transact((_, machine) => void delete machine.nfsd?.cachedExports);
      for (const entry of given.has('f') ? [] : await reading.file(ETAB))
        await process.stdout.write(listed(process, entry, given));
      return reading.status;
    }
    const table = await (given.has('u') ? withdrawn : extended)(reading, given);
    process.transact((world, machine) => {
      for (const lock of [LOCK, `${STATE}/export-lock`]) keepLines(world, machine, lock, []);
      delete machine.nfsd?.cachedExports;
      const lines = byPrecedence(table).map(etabLine);
      const withoutSecure = (line: string) => line.replace(/(,sec=.*),secure/, '$1');
      keepLines(world, machine, ETAB, hasKernelServer(machine) ? lines : lines.map(withoutSecure));
    });
    return reading.status;
  },
);
