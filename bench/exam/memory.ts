import { readdirSync, readFileSync } from 'node:fs';

interface ProcessMemory {
  readonly pid: number;
  readonly parent: number;
  readonly megabytes: number;
}

/** Empty if the process has ended meanwhile. */
function statusOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/status`, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) return '';
    throw error;
  }
}

function memoryOf(pid: string): ProcessMemory {
  const status = statusOf(pid);
  const field = (name: string) => Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(status)?.[1] ?? 0);

  return { pid: Number(pid), parent: field('PPid'), megabytes: (field('VmHWM') * 1024) / 1e6 };
}

/** The sum of the peaks of a process and its living descendants. Not every kernel lists a process's children, so all are read. */
export function peakMegabytes(root: number): number {
  const processes = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(memoryOf);
  const totalOf = ({ pid, megabytes }: ProcessMemory): number =>
    processes.filter(({ parent }) => parent === pid).reduce((sum, child) => sum + totalOf(child), megabytes);

  const found = processes.find(({ pid }) => pid === root);
  if (!found) throw new Error(`process ${root} has ended`);
  return totalOf(found);
}
