/** A site keeps its tickets in the CIB: there the cluster acts on them, and there the next boothd finds them. */
import { record } from '../../../../kernel/history';
import { liveCib } from '../../../../pacemaker/cib/live';
import { ticketStates } from '../../../../pacemaker/cib/tickets';
import { changeLiveCib } from '../../../../pacemaker/cib/write';
import type { Lease } from '../../../../world/booth';
import { element } from '../../../../xml/new';
import { kindOf, leads, log, type Member, siteId } from './member';

export const storedTicket = ({ machine, ticket }: Member) =>
  ticketStates(machine).find(({ id }) => id === ticket.rules.name) ?? {};

export function storedLease(member: Member): Lease | undefined {
  const { world, daemon, ticket } = member;
  const stored = storedTicket(member);
  const owner = daemon.config.members.find(({ address }) => `${siteId(address)}` === stored.owner)?.address;
  const isGranted = stored.granted === 'true';
  const leader = isGranted ? daemon.address : owner;
  const expires = Number(stored.expires) * 1000 - world.epoch || 0;
  // A grant that was still waiting for its commit ended with the daemon that had it.
  if (leader === undefined || (leader === daemon.address && !isGranted && expires > world.now)) return undefined;
  return { term: Number(stored.term) || 0, leader, since: Math.max(0, expires - ticket.rules.expire), expires };
}

export function storeTicket(member: Member): void {
  const { world, machine, daemon, ticket } = member;
  if (kindOf(daemon) !== 'site') return;
  const { name: id } = ticket.rules;
  const { leader, expires, term } = ticket.lease;
  const granted = leads(member) && ticket.commitAt === undefined;
  if (!liveCib(machine)) {
    log(member, `error: "crm_ticket -t ${id} ${granted ? '-g' : '-r'} --force" failed, exit code 102`, 'error');
    return;
  }
  const seconds = (time: number) => `${Math.floor((world.epoch + time) / 1000)}`;
  const changes = granted !== (storedTicket(member).granted === 'true');
  if (changes)
    record(world, granted ? 'ticket.granted' : 'ticket.revoked', machine.name, { ticket: id, site: daemon.address });
  const state = element('ticket_state', {
    id,
    granted: `${granted}`,
    owner: `${leader === null ? -1 : siteId(leader)}`,
    expires: seconds(expires),
    term: `${term}`,
    ...(changes && granted && { 'last-granted': seconds(world.now) }),
  });
  const input = element('tickets', {}, [state]);
  const writer = { user: 'hacluster', client: 'crm_ticket' };
  changeLiveCib(world, machine.name, { kind: 'modify', section: 'status', input, allowCreate: true }, writer);
}
