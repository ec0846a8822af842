import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import { idFrom } from './ids';

/** One boot, as far as the journal still tells of it. */
export interface Boot {
  readonly number: number;
  readonly id: string;
  readonly kernel: string;
  /** The times of its first and last entry. */
  readonly first: Millis;
  readonly last: Millis;
  readonly wasShutDown: boolean;
}

export function bootIdOf(machine: Machine, boot: number): string {
  if (boot === machine.boot) return machine.bootId;
  // Worlds from before 0.6.0 haven't kept them.
  return machine.earlierBootIds?.[boot] ?? idFrom(`${boot}:${machine.machineId}`);
}

/** The oldest first. `last` and `journalctl` both read this, so that they agree. */
export function bootsOf(machine: Machine): Boot[] {
  const numbers = [...new Set(machine.log.map(({ boot }) => boot))].sort((a, b) => a - b);
  return numbers.map((number) => {
    const entries = machine.log.filter(({ boot }) => boot === number);
    const banner = entries.find(({ message }) => message.startsWith('Linux version '));
    return {
      number,
      id: bootIdOf(machine, number),
      kernel: banner?.message.split(' ')[2] ?? machine.kernel,
      first: entries[0]?.time ?? 0,
      last: entries.at(-1)?.time ?? 0,
      wasShutDown: entries.some(({ pid, message }) => pid === 1 && message === 'Shutting down.'),
    };
  });
}
