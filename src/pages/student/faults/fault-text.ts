import type { FaultRequest } from '../../../engine/protocol';
import { presetWords } from '../../../faults/words';
import { type FaultMessages, faultMessages } from './messages';

/** What is broken, told by the request that mends it. */
export function faultTarget(fault: FaultRequest, words: FaultMessages): string {
  switch (fault.kind) {
    case 'link':
      return `${fault.from} ${fault.oneWay ? '→' : '–'} ${fault.to ?? words.everyone}${fault.network === undefined ? '' : ` (${fault.network})`}`;
    case 'cable':
      return `${fault.machine} ${fault.nic}`;
    case 'process':
      return `${fault.machine}: ${fault.name ?? fault.resource}`;
    case 'disk':
      return `${fault.machine}: ${words.groups.disk} ${fault.path ?? '/'}`;
    case 'fence':
      return `${fault.machine}: ${words.groups.fence}`;
    case 'load':
      return `${fault.machine}: ${words.load}`;
    case 'power':
      return `${fault.machine}: ${words.freeze}`;
    case 'split':
      return fault.island.join(', ');
    case 'preset':
    case 'heal':
      return words.mendAll;
  }
}

/** A fault that is about to be made. */
export function faultText(fault: FaultRequest, language: 'ko' | 'en'): string {
  const words = faultMessages[language];
  switch (fault.kind) {
    case 'preset':
      return [(fault.preset !== 'halves' && fault.machine) || [], presetWords[fault.preset][language].name]
        .flat()
        .join(': ');
    case 'power': {
      const action = (['off', 'crash', 'freeze', 'shutdown'] as const).find((each) => each === fault.action);
      return `${fault.machine}: ${words[action ?? 'restart']}`;
    }
    case 'process':
      return `${fault.machine}: ${words[fault.action === 'kill' ? 'kill' : 'stop'](fault.name ?? fault.resource ?? '')}`;
    case 'disk':
      return `${faultTarget(fault, words)}: ${fault.action === 'fill' ? words.fill : words.slow}`;
    case 'fence':
      return `${faultTarget(fault, words)}: ${fault.state === 'fails' ? words.fails : words.hangs}`;
    case 'load':
      return faultTarget(fault, words);
    default:
      return `${faultTarget(fault, words)}: ${words[(['loss', 'delay', 'flap'] as const).find((how) => how in fault) ?? 'cut']}`;
  }
}
