import type { FaultRequest } from '../../../engine/protocol';
import { presetMessages } from '../../../faults/messages';
import type { Language } from '../../../text/translated';
import type { FaultView } from '../../../views/cluster-view';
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

function linkEffects({ flaps, verdict, lossPercent, delayMs }: FaultView, { active }: FaultMessages): string[] {
  if (flaps) return [active.flaps(flaps.downMs / 1000, flaps.upMs / 1000)];
  if (verdict === 'drop') return [active.cut];

  return [...(lossPercent ? [active.loss(lossPercent)] : []), ...(delayMs > 0 ? [active.delay(delayMs)] : [])];
}

/** Describes the active fault that a repair would clear. Only `links` tell what is wrong with a link. */
export function activeFaultText(repair: FaultRequest, links: readonly FaultView[], t: FaultMessages): string {
  const target = faultTarget(repair, t);
  switch (repair.kind) {
    case 'link': {
      const { from, to = null, network = null, oneWay } = repair;
      const own = links.filter(
        (each) => each.from === from && each.to === to && each.network === network && each.bothWays === !oneWay,
      );
      return [target, ...new Set(own.flatMap((each) => linkEffects(each, t)))].join(' · ');
    }
    case 'cable':
    case 'cord':
      return `${target} · ${t.active.unplugged}`;
    case 'process':
      return `${target} · ${t.active.hung}`;
    case 'fence':
      return `${target} · ${t.active.broken}`;
    default:
      return target;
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
