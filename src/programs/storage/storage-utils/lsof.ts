import { findUser } from '../../../machine/accounts';
import { fileSize, look } from '../../../machine/files';
import { processName } from '../../../machine/systemd/processes';
import { boundProcess } from '../../../shell/bound';
import type { Process, Program } from '../../../shell/process';
import { TreeFile } from '../../../shell/treefile';
import { findDevice } from '../../../storage/devices';
import { isUnder, mountOf, mountTable } from '../../../storage/mounts';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { type Column, table } from '../../kit/table';
import { plain } from '../../kit/table-styles';
import { portName } from '../../network/netutils/services-file';
import { withOptions } from '../../options';
import { inodeNumber } from '../../system/coreutils/file-listing';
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

/** `-i [46][tcp|udp][:PORT]`. */
async function listSockets(process: Process, { has, value, values, operands }: ParsedArgs): Promise<number> {
  const { machine, credentials } = process;
  const asked = value('internet') ?? operands[0] ?? '';
  const [whole, version = '', kind = '', service] = /^([46])?(tcp|udp)?(?::([\w-]+))?$/.exec(asked.toLowerCase()) ?? [];
  if (whole === undefined) {
    await process.stderr.write(`lsof: unknown protocol name (${asked}) in: -i ${asked}\n`);
    return 1;
  }
  const rows = machine.network.sockets.flatMap(({ protocol, address, port, pid, fd, process: name }) => {
    const [family, named] = [address.includes(':') ? 'IPv6' : 'IPv4', portName(machine, port, protocol)];
    const uid = machine.processes[pid]?.uid ?? 0;
    if (!family.endsWith(version) || !protocol.startsWith(kind) || ![undefined, named, `${port}`].includes(service))
      return [];
    if (![0, uid].includes(credentials.uid) || values('pid').some((list) => !list.split(',').includes(`${pid}`)))
      return [];
    const place = `${address.replace(/^(0\.0\.0\.0|::)$/, '*')}:${has('P') ? port : named}${protocol === 'tcp' ? ' (LISTEN)' : ''}`;
    return [
      [
        name.slice(0, 9),
        `${pid}`,
        findUser(machine, uid)?.name ?? `${uid}`,
        `${fd}u `,
        family,
        `${inodeNumber(`${pid}/${fd}`)}`,
        '0t0',
        protocol.toUpperCase(),
        place,
      ],
    ];
  });
  return print(process, rows, has('terse'));
}

async function print(process: Process, rows: readonly string[][], terse: boolean): Promise<number> {
  if (rows.length === 0) return 1;
  await process.stdout.write(
    terse ? [...new Set(rows.map(([, pid]) => `${pid}\n`))].join('') : table(plain, COLUMNS, rows),
  );
  return 0;
}

/** lsof: who keeps a file system busy, or listens on a port. */
export const lsof: Program = (process) =>
  withOptions(
    process,
    optionList('terse: -t', 'pid: -p PID', harmless('-n'), '-P', 'internet: -i[ADDRESS]'),
    async (options) => {
      if (options.has('internet')) return listSockets(process, options);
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
      return (await print(process, rows, options.has('terse'))) || Number(missing !== undefined);
    },
  );
