import type { Element } from '../../../../world/xml';
import { descendant } from '../../../../xml/walk';
import type { Ticket, TicketDependency } from '../../model/constraints';
import type { Primitive } from '../../model/resource';
import { parseRole, Role } from '../../model/role';
import { primitivesOf } from '../../model/tree';
import { isTrue } from '../../values/interval';
import type { Configuration } from '../configuration';
import { childrenNamed } from '../reader';
import type { Ledger } from '../status/ledger';
import type { References } from './references';

function ticketOf(attributes: Element['attributes']): Ticket {
  const { id = '', granted, standby, 'last-granted': last } = attributes;
  return {
    id,
    granted: isTrue(granted),
    standby: isTrue(standby),
    lastGranted: last === undefined ? null : Number(last),
  };
}

/** All tickets: those with a state in the CIB, followed by those that appear only in constraints. */
export function readTickets({ reader }: Configuration): Map<string, Ticket> {
  const states = childrenNamed(descendant(reader.cib, 'status', 'tickets'), 'ticket_state');
  const tickets = new Map(states.map(({ attributes }) => [attributes.id ?? '', ticketOf(attributes)]));
  for (const { attributes } of childrenNamed(reader.section('constraints'), 'rsc_ticket')) {
    const { ticket: id = '' } = attributes;
    if (!tickets.has(id)) tickets.set(id, ticketOf({ id }));
  }
  return tickets;
}

const POLICIES = ['stop', 'demote', 'fence', 'freeze'] as const;

export function readTicketDependency(
  { reader, options }: Configuration,
  references: References,
  tickets: ReadonlyMap<string, Ticket>,
  xml: Element,
): TicketDependency[] {
  const { id: source = '', ticket: id = '', 'rsc-role': role, 'loss-policy': asked } = xml.attributes;
  const ticket = tickets.get(id);
  if (!ticket) return [];
  let policy = POLICIES.find((each) => each === asked);
  if (policy === 'fence' && !options.stonithEnabled) {
    const message = `Resetting 'loss-policy' for ticket '${id}' to 'stop' because fencing is not configured`;
    reader.reportProblem('error', 'rsc_ticket_new', message);
    policy = 'stop';
  }
  const sets = references.sets(xml) ?? [
    { members: references.side(xml, 'rsc', 'unpack_rsc_ticket_tags') ?? [], attributes: { role } },
  ];
  return sets.flatMap(({ members, attributes }) => {
    const named = parseRole(attributes.role);
    const lossPolicy = policy ?? (named === Role.Promoted ? 'demote' : 'stop');
    return members.map((resource) => ({
      source,
      resource,
      role: named === Role.Started ? Role.Unknown : named,
      ticket,
      lossPolicy,
    }));
  });
}

/** The loss policy that applies to a primitive whose ticket is revoked or in standby. */
function effectivePolicy(
  { role, ticket, lossPolicy }: TicketDependency,
  { status }: Primitive,
): TicketDependency['lossPolicy'] {
  const isActive = status.activeOn.length > 0;
  if (lossPolicy === 'stop') return 'stop';
  // The fence and freeze policies apply only to resources that are active in the constraint's role when the ticket is
  // revoked.
  if (lossPolicy === 'demote' || !isActive || ticket.granted) return role === Role.Promoted ? 'demote' : 'stop';
  return role === Role.Unknown || role === status.role ? lossPolicy : 'demote';
}

export function applyTicketLoss(ledger: Ledger, dependency: TicketDependency): void {
  const { source, ticket, role } = dependency;
  if (ticket.granted && !ticket.standby) return;
  if (role === Role.Promoted) ledger.ban(dependency.resource, null, 'ticket', source, role);
  for (const resource of primitivesOf(dependency.resource)) {
    const outcome = effectivePolicy(dependency, resource);
    if (outcome === 'freeze') ledger.block(resource, 'ticket');
    if (outcome === 'stop' || outcome === 'fence') ledger.ban(resource, null, 'ticket', source);
    if (outcome === 'fence')
      for (const node of resource.status.activeOn) ledger.fence(node, { kind: 'ticket-lost', resource });
  }
}
