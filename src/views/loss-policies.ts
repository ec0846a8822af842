import { modelOf } from '../analysis/facts/model';
import type { World } from '../world/world';
import type { MachineView } from './cluster-view';
import type { FocusView } from './focus-view';
import { leadingCibs } from './resources';

/** What the first cluster is set to do when it loses quorum, or a ticket. */
export function lossPoliciesOf(world: World, machines: Readonly<Record<string, MachineView>>): FocusView {
  const [cib] = leadingCibs(world, machines);
  if (!cib) return {};

  const { options, constraints } = modelOf(cib);
  return {
    quorumPolicy: options.noQuorumPolicy,
    ticketRules: constraints.tickets.map(({ ticket, resource, lossPolicy }) => ({
      ticket: ticket.id,
      resource: resource.id,
      policy: lossPolicy,
    })),
  };
}
