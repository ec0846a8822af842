import type { FaultRequest } from '../../../engine/protocol';
import { presetMessages } from '../../../faults/messages';
import type { Language } from '../../../text/translated';
import { type FaultMessages, faultMessages } from './messages';

/** Names the machine, link or device that a fault or repair applies to. */
export function faultTarget(fault: FaultRequest, t: FaultMessages): string {
  switch (fault.kind) {
    case 'link':
      return `${fault.from} ${fault.oneWay ? '→' : '–'} ${fault.to ?? t.others}${fault.network === undefined ? '' : ` (${fault.network})`}`;
    case 'cable':
      return `${fault.machine} ${fault.nic}`;
    case 'cord':
      return `${fault.machine} – PDU ${fault.pdu}`;
    case 'process':
      return `${fault.machine}: ${fault.name ?? fault.resource}`;
    case 'disk':
      return ['slow', 'fast'].includes(fault.action)
        ? `${fault.machine}: ${t.slow[0]}`
        : `${fault.machine}: ${t.fill[0]} (${fault.path ?? '/'})`;
    case 'fence':
      return `${fault.machine}: ${t.groups.fence}`;
    case 'load':
      return `${fault.machine}: ${t.load}`;
    case 'power':
      return `${fault.machine}: ${t.freeze[0]}`;
    case 'split':
      return fault.island.join(', ');
    case 'preset':
    case 'heal':
      return t.clearAll;
  }
}

/** Describes a fault that is about to be injected. */
export function faultText(fault: FaultRequest, language: Language): string {
  const t = faultMessages[language];
  switch (fault.kind) {
    case 'preset':
      return [(fault.preset !== 'halves' && fault.machine) || [], presetMessages[fault.preset][language].name]
        .flat()
        .join(': ');
    case 'power': {
      const action = (['off', 'crash', 'freeze'] as const).find((each) => each === fault.action);
      return `${fault.machine}: ${action ? t[action][0] : fault.action === 'shutdown' ? t.shutdown : t.restart}`;
    }
    case 'process':
      return `${fault.machine}: ${t[fault.action === 'kill' ? 'kill' : 'stop'](fault.name ?? fault.resource ?? '')}`;
    case 'disk':
      return `${fault.machine}: ${t[fault.action === 'fill' ? 'fill' : 'slow'][0]}`;
    case 'fence':
      return `${fault.machine}: ${t[fault.state === 'fails' ? 'fails' : 'hangs'][0]}`;
    case 'load':
      return faultTarget(fault, t);
    default:
      return `${faultTarget(fault, t)}: ${t[(['loss', 'delay', 'flap'] as const).find((how) => how in fault) ?? 'cut'][0]}`;
  }
}
