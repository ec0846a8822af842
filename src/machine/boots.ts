import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';

/** One boot of a machine, reconstructed from its journal. */
export interface Boot {
  readonly number: number;
  readonly id: string;
  readonly kernel: string;
  /** The times of the boot's first and last journal entries. */
  readonly first: Millis;
  readonly last: Millis;
  readonly wasShutDown: boolean;
}

export const bootIdOf = (machine: Machine, boot: number): string =>
  (boot !== machine.boot && machine.earlierBootIds?.[boot]) || machine.bootId;

/** Lists a machine's boots, oldest first. Both `last` and `journalctl` use this list, so that they agree. */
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
