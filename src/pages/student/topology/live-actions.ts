import { act } from '../../shared/state/actions';
import { sessionActions } from '../../shared/state/session';
import type { TopologyActions } from './actions';
import type { Cut } from './CutNote';

/** The topology's controls, acting on the running lab. `onCut` gets what a click has cut, or null after a repair. */
export function liveActions(onCut: (cut: Cut | null) => void) {
  return {
    select: (machine) => sessionActions.select({ kind: 'machine', machine }),
    selectResource: (resource) => sessionActions.select({ kind: 'resource', resource }),
    selectDisk: (disk) => sessionActions.select({ kind: 'disk', disk }),
    selectPart: (part, disk) => sessionActions.select({ kind: 'storage', part, disk }),
    explainQuorum: () => sessionActions.select({ kind: 'quorum' }),
    openTerminal: act.showTerminal,
    setCustomers: act.customers,
    async toggleLink({ network, from, to, repairs, parts }, oneWay) {
      const link = { kind: 'link', ...(network !== undefined && { network }), from, to, oneWay } as const;
      if (parts) {
        const cut = repairs.length === 0;
        const cuts = parts.map((part) => ({ ...link, from: part.from, to: part.to, cut: true }));
        await act.fault({ ...link, cut, parts: cut ? cuts : repairs });
        return onCut(null);
      }

      for (const repair of repairs) await act.fault(repair);
      const isCut = repairs.length === 0 && (await act.fault({ ...link, cut: true })) === 'done';
      onCut(isCut ? link : null);
    },
    async toggleCable(machine, { name: nic, network, plugged }) {
      const result = await act.fault({ kind: 'cable', machine, nic, plugged: !plugged });
      onCut(plugged && result === 'done' ? { kind: 'cable', machine, nic, network: network ?? '' } : null);
    },
  } satisfies TopologyActions;
}
