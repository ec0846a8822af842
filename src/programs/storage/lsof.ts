import { findUser } from '../../machine/accounts';
import { fileSize, look } from '../../machine/files';
import { processName } from '../../machine/systemd/processes';
import { boundProcess } from '../../shell/bound';
import type { Process, Program } from '../../shell/process';
import { TreeFile } from '../../shell/treefile';
import { findDevice } from '../../storage/devices';
import { isUnder, mountOf, mountTable } from '../../storage/mounts';
import { inodeNumber } from '../coreutils/list';
import { optionList } from '../kit/options';
import { type Column, table } from '../kit/table';
import { plain } from '../kit/table-styles';
import { withOptions } from '../options';
import { canonical } from './findmnt';

interface OpenPath {
  readonly pid: number;
  /** As lsof shows it: `cwd`, `1w`. */
  readonly descriptor: string;
  readonly path: string;
}

/** The files that processes of this machine have open by a redirection. */
export function openFiles(process: Process): OpenPath[] {
  return [...boundProcess(process).running.table.processes].flatMap(({ pid, fds }) =>
    [...fds].flatMap(([fd, file]) => {
      if (!(file instanceof TreeFile) || file.machineName !== process.machineName) return [];
      const { read, write } = file.access;
      return [{ pid, descriptor: `${fd}${read && write ? 'u' : write ? 'w' : 'r'}`, path: file.path }];
    }),
  );
}

const COLUMNS: Column[] = ['COMMAND', 'PID', 'USER', '  FD  ', 'TYPE', 'DEVICE', 'SIZE/OFF', 'NODE', 'NAME'].map(
  (heading, at) => (at === 0 || at === 8 ? { heading } : { heading, align: 'right' }),
);

/** lsof, for files: who keeps a file system busy. */
export const lsof: Program = (process) =>
  withOptions(process, optionList('terse: -t', 'pid: -p PID', 'numeric: -n, -P'), async (options) => {
    const { machine } = process;
    const mounts = mountTable(machine);
    const names = options.operands.filter((word) => word !== '+D');
    const missing = names.find((name) => !look(machine, canonical(process, name)));
    if (missing !== undefined)
      await process.stderr.write(`lsof: status error on ${missing}: No such file or directory\n`);
    const isMeant = (path: string) => (name: string) => {
      const [meant, mount] = [canonical(process, name), mountOf(mounts, path)];
      return options.operands.includes('+D')
        ? isUnder(path, meant)
        : [path, mount?.target, mount?.source].includes(meant);
    };
    const places = Object.values(machine.processes).map(({ pid, cwd = '/' }) => ({
      pid,
      descriptor: 'cwd ',
      path: cwd,
    }));
    const found = [...places, ...openFiles(process)]
      .filter(
        ({ path, pid }) =>
          (names.length === 0 || names.some(isMeant(path))) &&
          options.values('pid').every((list) => list.split(',').includes(`${pid}`)),
      )
      .sort((a, b) => a.pid - b.pid);
    const rows = found.flatMap(({ pid, descriptor, path }) => {
      const [record, inode] = [machine.processes[pid], look(machine, path)];
      if (!record || !inode) return [];
      const { major = 0, minor = 0 } = findDevice(machine, mountOf(mounts, path)?.source ?? '') ?? {};
      const who = [processName(record).slice(0, 9), `${pid}`, findUser(machine, record.uid)?.name ?? `${record.uid}`];
      return [
        [
          ...who,
          `${descriptor} `,
          inode.kind === 'directory' ? 'DIR' : 'REG',
          `${major},${minor}`,
          `${fileSize(inode)}`,
          `${inodeNumber(path)}`,
          path,
        ],
      ];
    });
    if (rows.length === 0) return 1;
    await process.stdout.write(
      options.has('terse') ? [...new Set(found.map(({ pid }) => `${pid}\n`))].join('') : table(plain, COLUMNS, rows),
    );
    return missing === undefined ? 0 : 1;
  });
