import { NO_DEVICE, outcomeOf, TIMED_OUT } from '../../../../pacemaker/fencer/outcome';
import { requestFencing } from '../../../../pacemaker/fencer/request';
import { readInterval } from '../../../../pacemaker/scheduler/values/interval';
import type { FencingAction, FencingOutcome, FencingRecord } from '../../../../world/fencing';
import { EX, type Tool, ToolError } from '../tool';
import { clientName, hasFencer, tellFencer, timeoutOf } from './fencer';

const ACTIONS = { fence: 'off', unfence: 'on', reboot: 'reboot' } as const satisfies Record<string, FencingAction>;

/** A fencing's end as the library tells it to a client. */
function errorOf({ execution }: FencingOutcome): { text: string; status: number } {
  if (execution === NO_DEVICE) return { text: 'No such device', status: EX.noSuch };
  if (execution === TIMED_OUT) return { text: 'Timer expired', status: EX.timeout };
  return { text: 'No data available', status: EX.error };
}

function delayOf({ args }: Tool): number | null {
  const seconds = Number.parseInt(args.value('delay') ?? '0', 10);
  return seconds < 0 ? null : seconds * 1000;
}

/** An equal fencing that has succeeded within `--tolerance`. */
function isDone(tool: Tool, target: string, action: FencingAction): boolean {
  const tolerance = readInterval(tool.args.value('tolerance')) ?? 0;
  const records = tool.process.machine.pacemaker?.fencing ?? [];
  return records.some(
    (record) =>
      record.target === target &&
      record.action === action &&
      record.state === 'success' &&
      record.completedAt + tolerance > tool.now,
  );
}

/** `--fence`, `--reboot`, `--unfence`: asks for it and waits for its end. */
export async function request(tool: Tool, command: keyof typeof ACTIONS): Promise<number> {
  const { process } = tool;
  const target = tool.args.value(command) ?? '';
  const action = ACTIONS[command];
  const verb = command === 'unfence' ? 'unfence' : 'fence';
  const fails = (reason: string, status: number) => new ToolError(`Couldn't ${verb} ${target}: ${reason}`, status);
  const lost = () => fails('Transport endpoint is not connected', EX.disconnected);
  if (!hasFencer(tool)) throw lost();
  if (isDone(tool, target, action)) return EX.ok;
  const order = { target, action, client: clientName(tool), timeoutMs: timeoutOf(tool), delayMs: delayOf(tool) };
  const id = tellFencer(tool, (world, machine) => requestFencing(world, machine, order));
  const record = await process.until((world): FencingRecord | 'lost' | undefined => {
    const found = world.machines[process.machineName]?.pacemaker?.fencing.find((each) => each.id === id);
    return found?.state === 'pending' ? undefined : (found ?? 'lost');
  });
  if (record === undefined || record === 'lost') throw lost();
  const outcome = outcomeOf(record);
  if (outcome.ok) return EX.ok;
  const { text, status } = errorOf(outcome);
  throw fails(outcome.reason === null ? text : `${text} (${outcome.reason})`, status);
}
