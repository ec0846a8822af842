import { entryOf } from '../../../../kernel/records';
import { mayUseCluster } from '../../../../pacemaker/cib/live';
import { takeAnswer } from '../../../../pacemaker/fencer/client';
import { hasPacemaker, type PacemakerMachine } from '../../../../pacemaker/peers';
import type { ClientAnswer } from '../../../../world/fencing';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { counted } from '../../../kit/text';
import { xml, xmlText } from '../output';
import { EX, type Tool, ToolError } from '../tool';

const DEFAULT_TIMEOUT = 120;

/** `--timeout`, in ms. */
export const timeoutOf = ({ args }: Tool): number =>
  1000 * Number.parseInt(args.value('timeout') ?? `${DEFAULT_TIMEOUT}`, 10);

/** As others see who asks: `stonith_admin.1759`. */
export const clientName = ({ name, process }: Tool): string => `${name}.${process.pid}`;

function fencerOn({ process }: Tool): Machine | undefined {
  const { machine, credentials } = process;
  return hasPacemaker(machine) && machine.pacemaker.daemons.fenced > 0 && mayUseCluster(machine, credentials)
    ? machine
    : undefined;
}

export const hasFencer = (tool: Tool): boolean => fencerOn(tool) !== undefined;

/** Fails as queries do where no fencer answers. */
export function needFencer(tool: Tool): void {
  if (hasFencer(tool)) return;
  tool.report('Could not connect to fencer: Transport endpoint is not connected');
  throw new ToolError('', EX.disconnected);
}

/** Has this node's fencer do something. */
export function tellFencer<T>({ process }: Tool, order: (world: World, machine: PacemakerMachine) => T): T {
  return process.transact((world) => {
    const machine = world.machines[process.machineName];
    if (!hasPacemaker(machine)) throw new Error(`${process.machineName} has no fencer`);
    return order(world, machine);
  });
}

/** Waits for what the fencer was asked; undefined: it ended before. */
export async function awaitAnswer(tool: Tool, key: string): Promise<ClientAnswer | undefined> {
  const { process } = tool;
  await process.until((world) => {
    const machine = world.machines[process.machineName];
    if (!machine?.pacemaker?.fencer) return true;
    return entryOf(machine.pacemaker.fencer.answers, key) === undefined ? undefined : true;
  });
  return hasFencer(tool) ? tellFencer(tool, (_world, machine) => takeAnswer(machine, key)) : undefined;
}

/** A list of names and how many they are. */
export function printNames(tool: Tool, list: string, item: string, noun: string, names: readonly string[]): number {
  const items = names.map((name) => xmlText('item', name, { name: item }));
  if (tool.isXml) tool.elements.push(xml('list', { name: list, count: String(names.length) }, items));
  for (const name of names) tool.print(`${name}\n`);
  tool.print(`${counted(names.length, noun)} found\n`);
  return EX.ok;
}
