import type { Fault } from '../../faults/fault';
import type { CommandResult } from '../../shell/command';
import { SCRIPTS } from '../../simulation/scripts/mistakes';
import { performDirective } from '../../simulation/scripts/perform-directive';
import type { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { Millis } from '../../world/time';
import type { ActionFile } from '../format/schema';
import { isReference, withMachines } from './machine-references';

/** Performs one action from `faults` or a trial. Returns the result if it is a command. Throws MistakeError. */
export async function performAction(
  sandbox: Sandbox,
  written: ActionFile,
  wait = (ms: Millis) => sandbox.wait(ms),
): Promise<CommandResult | null> {
  const action = withMachines(written, sandbox.world);
  if ('run' in action) return sandbox.type(action.run);
  if ('wait' in action) await wait(Math.round(action.wait * 1000));
  else {
    const problem = await performDirective(sandbox, { fault: faultOf(action) });
    if (problem !== null) throw new MistakeError(SCRIPTS.impossible(problem));
  }
  return null;
}

/** The machines that an action names outright. */
export function machinesOf(action: ActionFile): string[] {
  if ('wait' in action) return [];
  const named = 'run' in action ? action.run : faultOf(action);
  const names =
    'island' in named
      ? named.island
      : 'from' in named
        ? [named.from, named.to]
        : 'machine' in named
          ? [named.machine]
          : [];
  return names.filter((name) => name !== undefined).filter((name) => !isReference(name));
}

/** Expands a shorthand such as `powerOff: node1`. */
export function faultOf(action: Exclude<ActionFile, { wait: number } | { run: unknown }>): Fault {
  if ('fault' in action) return action.fault;
  if ('powerOff' in action) return { kind: 'power', machine: action.powerOff, action: 'off' };
  if ('powerOn' in action) return { kind: 'power', machine: action.powerOn, action: 'on' };
  if ('reset' in action) return { kind: 'power', machine: action.reset, action: 'reset' };
  if ('reboot' in action) return { kind: 'power', machine: action.reboot, action: 'reboot' };
  const plugged = 'plug' in action;
  const [machine = '', nic = ''] = (plugged ? action.plug : action.unplug).split(/ (?=\S+$)/);
  return { kind: 'cable', machine, nic, plugged };
}
