import { boundProcess } from '../../../shell/bound';
import type { Process } from '../../../shell/process';
import type { ProcessRecord } from '../../../world/unit';

/** The machine's processes as one of them sees them: it is running itself, and those that wait for storage are in state D. */
export function processRecords(process: Process): ProcessRecord[] {
  const waiting = [...boundProcess(process).running.table.processes].flatMap(({ machineName, pid, blocked }) =>
    machineName === process.machineName && blocked?.state === 'D' && blocked.until >= process.world.now ? pid : [],
  );

  return Object.values(process.machine.processes).map((record) => {
    if (record.pid === process.pid) return { ...record, state: 'R' };
    return waiting.includes(record.pid) ? { ...record, state: 'D' } : record;
  });
}

/** In percent. A processor's idle time counts as waiting while one of its tasks waits for storage. */
export function ioWaitOf({ machine }: Process, records: readonly ProcessRecord[]): number {
  const waiting = records.filter(({ state }) => state === 'D').length;
  return Math.round(100 * Math.min(1, waiting / machine.cpus));
}
