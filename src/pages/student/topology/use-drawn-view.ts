import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PublicView } from '../../../engine/view';
import { recentAccount } from '../timeline/account-text';
import { earlierHarmful, recentFencings } from './aftermath';
import { isUnfencedByDesign } from './statements/verdict';
import { useVisibleView } from './use-visible-view';

/** The live view, but only as often as something that is drawn changes. Its clock alone changes 20 times a second. */
export function useDrawnView(): PublicView {
  const parts = useVisibleView(
    useShallow(({ view }) => {
      const { machines, networks, resources, sites, clients, disks, faults, blocks, repairs, locked, health, hold } =
        view;
      const second = clients.some(({ downSince }) => downSince !== null) && Math.floor(view.clock.now / 1000);
      return [
        machines,
        networks,
        resources,
        sites,
        clients,
        view.account,
        recentAccount(view),
        earlierHarmful(view),
        recentFencings(view).length,
        view.services,
        view.serviceCheck,
        view.mechanism,
        view.refusals.length,
        view.roles,
        view.lab?.id,
        view.lab?.requests,
        view.orders,
        view.canStartCustomers,
        disks,
        view.storage,
        faults,
        blocks,
        repairs,
        locked,
        view.policy,
        health,
        hold,
        second,
        isUnfencedByDesign(view),
        !view.playback && !view.past,
      ];
    }),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: read again when a drawn part has changed
  return useMemo(() => useVisibleView.getState().view, [parts]);
}
