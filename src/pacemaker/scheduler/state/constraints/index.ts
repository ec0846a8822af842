import type { Constraints, Ticket } from '../../model/constraints';
import type { Node } from '../../model/resource';
import type { Configuration } from '../configuration';
import { childrenNamed } from '../reader';
import { readColocation } from './colocations';
import { readLocation } from './locations';
import { readOrdering } from './orderings';
import { References } from './references';
import { readTicketDependency } from './tickets';

/** Reads all constraints. This must follow the status section, because rules use transient node attributes. */
export function readConstraints(
  configuration: Configuration,
  nodes: readonly Node[],
  tickets: ReadonlyMap<string, Ticket>,
): Constraints {
  const { reader } = configuration;
  const references = new References(configuration);
  const all = (name: string) => childrenNamed(reader.section('constraints'), name);
  return {
    locations: all('rsc_location').flatMap((xml) => readLocation(configuration, references, nodes, xml)),
    colocations: all('rsc_colocation').flatMap((xml) => readColocation(reader, references, xml)),
    orderings: all('rsc_order').flatMap((xml) => readOrdering(reader, references, xml)),
    tickets: all('rsc_ticket').flatMap((xml) => readTicketDependency(configuration, references, tickets, xml)),
  };
}
