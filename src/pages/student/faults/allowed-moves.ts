import type { FaultRequest } from '../../../engine/protocol';
import type { PublicView } from '../../../engine/view';
import type { SearchKind } from '../../../lab/format/search-kinds';

/** The kinds of faults that the open lab's unsolved puzzle allows. Undefined if there is none, so that any fault is. */
export function allowedKinds({ lab }: PublicView): readonly SearchKind[] | undefined {
  const isMet = (id: string) => lab?.verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  return lab?.goals.find(({ id, puzzle }) => puzzle && !isMet(id))?.puzzle?.faults;
}

const POWER: Partial<Record<string, SearchKind>> = {
  off: 'power-off',
  freeze: 'freeze',
  reset: 'reset',
  reboot: 'reboot',
};

/** Whether a fault can count in a puzzle. Switching a machine on again always can. */
export function isAllowed(fault: FaultRequest, kinds: readonly SearchKind[]): boolean {
  const allows = (kind: SearchKind | undefined) => kind !== undefined && kinds.includes(kind);
  switch (fault.kind) {
    case 'power':
      return fault.action === 'on' || allows(POWER[fault.action]);
    case 'process':
      if (fault.action !== 'kill') return false;
      return fault.resource === undefined ? fault.name === 'corosync' && allows('corosync') : allows('kill');
    case 'link':
      return fault.cut === true && !fault.oneWay && (allows('link') || allows('storage-path'));
    case 'fence':
      return fault.state === 'fails' && allows('fence-outage');
    default:
      return false;
  }
}
