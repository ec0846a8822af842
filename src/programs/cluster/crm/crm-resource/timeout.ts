import { readInterval } from '../../../../pacemaker/scheduler/values/interval';
import { EX, type Tool } from '../tool';

export const LOOK_EVERY_MS = 2000;

/** The value of `--timeout` in ms; null if it is missing, zero or invalid. */
export const timeoutOf = ({ args }: Tool): number | null => readInterval(args.value('timeout')) || null;

export function timedOut(tool: Tool): number {
  tool.error('Error performing operation: Timeout occurred');
  return EX.timeout;
}
