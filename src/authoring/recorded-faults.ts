/** The faults that an author injects while recording, as lines of a script. */
import { stringify } from 'yaml';
import type { Fault } from '../faults/fault';
import { recover } from '../kernel/expected-errors';
import { readDirective } from '../simulation/scripts/directive';
import { ScriptError } from '../simulation/scripts/script';
import type { Step } from './script-text';

export interface RecordedFault {
  readonly fault: Fault;
  /** Its line in the script, from 1. */
  readonly line: number;
}

export const faultStep = (fault: Fault): Step => ({
  machine: 'fault',
  user: 'root',
  command: stringify(fault, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trim(),
});

/** Whether a fault only ends an earlier one. */
export function isRepair(fault: Fault): boolean {
  switch (fault.kind) {
    case 'power':
    case 'process':
    case 'disk':
      return ['on', 'thaw', 'continue', 'free', 'fast'].includes(fault.action);
    case 'cable':
    case 'cord':
      return fault.plugged;
    case 'link':
      return !(fault.cut || fault.loss || fault.delay || fault.flap);
    case 'fence':
      return fault.state === 'works';
    case 'load':
      return fault.average === 0;
    default:
      return fault.kind === 'heal';
  }
}

/** The faults of a script that break something, including those that are commented out. */
export function recordedFaults(script: string): RecordedFault[] {
  return script.split(/\r?\n/).flatMap((text, at) => {
    const command = /^(?:# )?fault# (.*)/.exec(text)?.[1];
    if (command === undefined) return [];

    const line = at + 1;
    const directive = recover(ScriptError, undefined, () => readDirective({ machine: 'fault', command, line }));
    return directive && 'fault' in directive && !isRepair(directive.fault) ? { fault: directive.fault, line } : [];
  });
}
