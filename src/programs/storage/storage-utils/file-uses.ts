import { boundProcess } from '../../../shell/bound';
import type { Process } from '../../../shell/process';
import { findDevice } from '../../../storage/devices';
import { type Mount, mountOf, mountsOf, mountTable } from '../../../storage/mounts';
import { directoryOf, programOf } from '../../../storage/process-files';
import type { Machine } from '../../../world/machine';

/** One way in which a process uses a file. */
export interface FileUse {
  readonly pid: number;
  /** As lsof shows it: `cwd`, `txt`, `1w`. */
  readonly descriptor: string;
  readonly path: string;
}

/** The working directories, programs and open files of a machine's processes, by process id. */
export function fileUses(process: Process): FileUse[] {
  const { machine, machineName } = process;
  const running = [...boundProcess(process).running.table.processes].filter((each) => each.machineName === machineName);
  return Object.values(machine.processes).flatMap((record) => {
    const { pid } = record;
    const program = programOf(record);
    // A daemon has no descriptors of its own here, so its files get the first free numbers.
    const open =
      running.find((each) => each.pid === pid)?.openFiles() ??
      (record.openFiles ?? []).map((file, at) => ({ ...file, fd: 3 + at }));
    return [
      { pid, descriptor: 'cwd', path: directoryOf(machine, record) },
      ...(program === undefined ? [] : [{ pid, descriptor: 'txt', path: program }]),
      ...open.map(({ fd, access, path }) => ({ pid, descriptor: `${fd}${access}`, path })),
    ];
  });
}

/** The mount of a block device, or else the one that a file is on. */
export function filesystemOf(machine: Machine, path: string): Mount | undefined {
  const device = findDevice(machine, path);
  return device ? mountsOf(machine, device)[0] : mountOf(mountTable(machine), path);
}

/** Tests whether a file is on a mount's file system, which may be mounted in several places. */
export function isOnFilesystem(machine: Machine, { source, target }: Mount): (path: string) => boolean {
  const mounts = mountTable(machine);
  return (path) => {
    const mount = mountOf(mounts, path);
    return source.startsWith('/') ? mount?.source === source : mount?.target === target;
  };
}
