/** The faults that an author injects while recording, as lines of a script. */
import { stringify } from 'yaml';
import type { Fault } from '../faults/fault';
import type { Step } from './script-text';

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
