import type { Fault } from '../../../faults/fault';
import { isRepair } from '../../../faults/repair';
import type { Language } from '../../../text/translated';
import { faultTarget, faultText } from '../../student/faults/fault-text';
import { faultMessages } from '../../student/faults/messages';
import { scenarioMessages } from './messages';

/** Names a fault as its button in *Faults* does, and the end of a fault by its target. */
export function faultName(fault: Fault, language: Language): string {
  const t = faultMessages[language];

  if (!isRepair(fault)) return faultText(fault, language);
  if (fault.kind === 'heal') return t.clearAll;
  if (fault.kind === 'power' && fault.action === 'on') return `${fault.machine}: ${t.powerOn[0]}`;
  return scenarioMessages[language].cleared(faultTarget(fault, t));
}
