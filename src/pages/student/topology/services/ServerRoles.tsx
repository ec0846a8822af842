import { lazy, Suspense } from 'react';
import type { MachineView } from '../../../../views/cluster-view';
import type { Chip } from '../chips';
import { useDrawing } from '../drawing';
import type { Part } from '../storage/layout/parts';

const SbdParts = lazy(() => import('../sbd/SbdParts'));
const BalancerChips = lazy(() => import('./BalancerChips'));
const BalancerLines = lazy(() => import('./BalancerLines'));
const Routers = lazy(() => import('./Routers'));
const GuestChips = lazy(() => import('./GuestChips'));

/** What runs on a machine without being a resource. Its code is loaded only where there is such a thing. */
export function ServerChips({ machine, chips }: { machine: MachineView; chips: readonly Chip[] }) {
  const { proxies, guests } = useDrawing().view.roles;

  return (
    <Suspense>
      {proxies.length > 0 && <BalancerChips machine={machine} />}
      {guests.length > 0 && <GuestChips machine={machine.name} chips={chips} />}
    </Suspense>
  );
}

/** Its VRRP instances, beside its name. The details have tags for them. */
export function RouterStates({ machine }: { machine: string }) {
  const { view, scene } = useDrawing();
  const routers = view.roles.routers.filter((router) => router.machine === machine);

  return <Suspense>{routers.length > 0 && !scene.isDetailed && <Routers routers={routers} />}</Suspense>;
}

/** What is drawn between the machines. A figure of one mechanism draws its own. */
export function ServerLines({ parts }: { parts?: readonly Part[] }) {
  const { view, scene } = useDrawing();
  const { routers, proxies, sbd } = view.roles;
  if (scene.focus) return null;

  return (
    <Suspense>
      {routers.length + proxies.length > 0 && scene.hasServices && !scene.isDetailed && <BalancerLines />}
      {sbd && <SbdParts parts={parts} />}
    </Suspense>
  );
}
