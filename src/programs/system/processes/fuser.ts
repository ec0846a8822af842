import { findUser } from '../../../machine/accounts';
import { lookup, realPath } from '../../../machine/files';
import { processName } from '../../../machine/systemd/processes';
import type { Process, Program } from '../../../shell/process';
import { findSignal, signalList } from '../../../shell/signals';
import { kernelHolders } from '../../../storage/kernel-holders';
import { type Mount, mountTable } from '../../../storage/mounts';
import { harmless, optionList, unsimulated } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { filesystemOf, fileUses, isOnFilesystem } from '../../storage/storage-utils/file-uses';
import { absolute } from '../coreutils/common';
import { confirm } from './confirm';
import { sender } from './signals';

const USAGE = `Usage: fuser [-fIMuvw] [-a|-s] [-4|-6] [-c|-m|-n SPACE]
             [-k [-i] [-SIGNAL]] NAME...
       fuser -l
       fuser -V
Lists the processes that have a file, a file system or a port open.

  -a,--all              also list the names that nobody uses
  -k,--kill             send those processes a signal
  -m,--mount            NAME stands for its whole file system
  -M,--ismountpoint     do nothing unless NAME is a mount point
  -n,--namespace SPACE  NAME is a file, or a tcp or udp port
  -s,--silent           print nothing; the exit status tells
  -SIGNAL               the signal for -k, instead of KILL
  -u,--user             add each process's owner
  -v,--verbose          print a table
  -V,--version          show the version
`;

interface Use {
  readonly pid: number;
  /** `c` works there, `e` runs it, `F` has it open. */
  readonly access: string;
}

/** Who listens on a port: `80/tcp`. */
function socketUses({ machine }: Process, port: number, protocol: string): Use[] {
  return machine.network.sockets
    .filter((socket) => socket.port === port && socket.protocol === protocol)
    .flatMap((socket) => [socket.pid, ...(socket.holders ?? [])])
    .map((pid) => ({ pid, access: 'F....' }));
}

/** Who uses a file, or any file of a mounted file system. */
function usersOf(process: Process, path: string, mount: Mount | undefined): Use[] {
  const isOnMount = mount ? isOnFilesystem(process.machine, mount) : () => false;
  const uses = fileUses(process).filter((use) => use.path === path || isOnMount(use.path));
  return uses.map(({ pid }) => {
    const has = (pattern: RegExp) => uses.some((use) => use.pid === pid && pattern.test(use.descriptor));
    const file = has(/^\d+[wu]$/) ? 'F' : has(/^\d+r$/) ? 'f' : '.';
    return { pid, access: `${file}.${has(/cwd/) ? 'c' : '.'}${has(/txt/) ? 'e' : '.'}.` };
  });
}

/** fuser of psmisc: who uses a file, a file system or a port. */
export const fuser: Program = async (process) => {
  const signal = process.argv
    .slice(1)
    .find((word) => /^-[A-Z][A-Z0-9]+$|^-\d+$/.test(word) && findSignal(word.slice(1)));
  const given = await readCommandLine(process, {
    options: optionList(
      '-a, --all',
      '-c',
      '-f',
      '-i, --interactive',
      harmless('-I, --inode'),
      '-k, --kill',
      '-l, --list-signals',
      '-m, --mount',
      '-M, --ismountpoint',
      '-n, --namespace=SPACE',
      '-s, --silent',
      '-u, --user',
      '-v, --verbose',
      '-w, --writeonly',
      harmless('-4, --ipv4'),
      unsimulated('-6, --ipv6'),
      '-V, --version',
    ),
    usage: USAGE,
    answers: { version: 'fuser (PSmisc) 23.4\n' },
    argv: process.argv.filter((word) => word !== signal),
  });
  if (typeof given === 'number') return given;
  if (given.has('list-signals')) {
    const names = signalList.slice(0, signalList.indexOf('')).map((name) => name.slice('SIG'.length));
    await process.stdout.write(`${names.join(' ').replace(/(.{1,79})(?: |$)/g, '$1\n')}`);
    return 0;
  }
  if (given.operands.length === 0) {
    await process.stderr.write(`No process specification given\n${USAGE}`);
    return 1;
  }
  const { machine } = process;
  const verbose = given.has('verbose');
  let isUsed = false;
  let isHeadShown = false;
  for (const name of given.operands) {
    const [, port, protocol = given.value('namespace') ?? ''] = /^(\d+)(?:\/(tcp|udp))?$/.exec(name) ?? [];
    let uses: Use[];
    let mountPoint: string | undefined;
    let label = `${name}:`;
    if (port !== undefined && /^(tcp|udp)$/.test(protocol)) {
      uses = socketUses(process, Number(port), protocol);
      label = `${port}/${protocol}:`;
    } else {
      const path = absolute(process, name).replace(/(.)\/$/, '$1');
      if (!lookup(machine, path, { as: process.credentials })) {
        await process.stderr.write(`Specified filename ${name} does not exist.\n`);
        continue;
      }
      label = `${path}:`;
      const mounts = mountTable(machine);
      const isPoint = mounts.some(({ target }) => target === path);
      if (given.has('ismountpoint') && !isPoint) {
        await process.stderr.write(`Specified filename ${name} is not a mountpoint.\n`);
        continue;
      }
      const real = realPath(machine, path);
      const mount = filesystemOf(machine, real);
      const isMount = given.has('mount') || given.has('c');
      if (verbose && (isMount || isPoint)) mountPoint = mount?.target;
      uses = usersOf(process, real, isMount ? mount : undefined);
    }
    uses = uses.filter(({ pid }, at) => pid !== process.pid && uses.findIndex((each) => each.pid === pid) === at);
    if (uses.length > 0) isUsed = true;
    if (given.has('silent') || (uses.length === 0 && !given.has('all') && !verbose)) continue;
    if (verbose && !isHeadShown) await process.stderr.write(`${' '.repeat(21)}USER        PID ACCESS COMMAND\n`);
    isHeadShown = true;
    await process.stderr.write(label.padEnd(verbose ? 21 : 20));
    if (mountPoint) {
      const holders = kernelHolders(process.world, machine, mountPoint).filter(
        ({ kind }) => kind === 'swap' || kind === 'knfsd',
      );
      for (const [at, { kind, path }] of [{ kind: 'mount', path: mountPoint }, ...holders].entries()) {
        await process.stderr.write(`${at > 0 ? ' '.repeat(21) : ''}root     `);
        await process.stdout.write('kernel');
        await process.stderr.write(` ${kind.padEnd(5)} ${path}\n`);
      }
    }
    for (const [at, { pid, access }] of uses.entries()) {
      const record = machine.processes[pid];
      const user = record ? (findUser(machine, record.uid)?.name ?? String(record.uid)) : '?';
      if (verbose) {
        await process.stderr.write(`${at > 0 || mountPoint ? ' '.repeat(21) : ''}${user.padEnd(8)} `);
        await process.stdout.write(String(pid).padStart(6));
        await process.stderr.write(` ${access} ${record ? processName(record) : '?'}\n`);
      } else {
        await process.stdout.write(String(pid).padStart(6));
        const mark = access.replace(/[^ce]/g, '');
        await process.stderr.write(mark + (given.has('user') ? `(${user})` : ''));
      }
    }
    if (!verbose || (uses.length === 0 && !mountPoint)) await process.stderr.write('\n');
    if (given.has('kill')) {
      const send = sender(process);
      for (const { pid, access } of uses) {
        if (given.has('writeonly') && !access.startsWith('F')) continue;
        if (given.has('interactive') && !(await confirm(process, `Kill process ${pid}`))) continue;
        // The process may have ended during the question.
        const kill = given.has('interactive') ? sender(process) : send;
        const problem = kill(pid, findSignal(signal?.slice(1) ?? 'KILL')?.name ?? 'KILL');
        if (problem !== null) await process.stderr.write(`Could not kill process ${pid}: ${problem}\n`);
      }
    }
  }
  return isUsed ? 0 : 1;
};
