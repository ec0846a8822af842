/** The faults that an author injects while recording, as lines of a script. */
import { stringify } from 'yaml';
import type { Fault } from '../faults/fault';
import type { Step } from './script-text';

export const faultStep = (fault: Fault): Step => ({
  machine: 'fault',
  user: 'root',
  command: stringify(fault, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trim(),
});
