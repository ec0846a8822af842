/** What a lab's locks keep out of the view, so that the page cannot give away the cause of a problem. */
import { isLocked } from '../../simulation/locks';
import type { World } from '../../world/world';
import type { MachineView, PublicView, ServiceView } from './view';

function concealMachine({ fence, ...machine }: MachineView, cables: boolean, reasons: boolean): MachineView {
  const { resource: _resource, ...withoutResource } = fence ?? {};
  return {
    ...machine,
    ...(cables && { nics: machine.nics.map((nic) => ({ ...nic, plugged: true })) }),
    ...(reasons && machine.roles && { serving: machine.roles }),
    ...(fence && { fence: reasons ? ({ ...withoutResource, reason: null } as typeof fence) : fence }),
  };
}

/** That a service is down is what its users report. Why is for the student to find. */
const withoutReason = (service: ServiceView): ServiceView =>
  service.problem ? { ...service, problem: { ko: '', en: '' } } : service;

/** `view` without what the locks of `world`'s lab withhold. What `pcs status` shows is always left in. */
export function concealed(world: World, view: PublicView): PublicView {
  const faults = isLocked(world, 'faults');
  const causes = isLocked(world, 'causes');
  if (!faults && !causes && !isLocked(world, 'why')) return view;
  const network = faults || causes;
  return {
    ...view,
    machines: Object.fromEntries(
      Object.entries(view.machines).map(([name, machine]) => [name, concealMachine(machine, network, causes)]),
    ),
    ...(network && { faults: [], blocks: [] }),
    ...(faults && { repairs: [] }),
    ...(causes && {
      clients: [],
      services: view.services.map(withoutReason),
      sites: view.sites.map((site) => ({ ...site, fencing: null })),
    }),
    ...(isLocked(world, 'why') && { hold: null }),
  };
}
