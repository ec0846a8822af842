/**
 * What every member does, arbitrators too: it follows the latest lease, votes, and acknowledges heartbeats.
 *
 * Why a ticket is never on two sites: a lease needs the acknowledgement of a majority, two majorities share a member,
 * and that member acknowledges no second site before the first one's lease has run out, when its holder gives it up.
 */
import { record } from '../../../../kernel/history';
import { randomInteger } from '../../../../kernel/random';
import { entryOf } from '../../../../kernel/records';
import type { Lease } from '../../../../world/booth';
import { renewalOf } from './config';
import { kindOf, leaderOf, leads, type Member, otherSites, type Question, say, setTimer } from './member';
import { storeTicket } from './store';

/** The longest random delay before a site stands for election, so that two rarely do so at once. */
const SPREAD_MS = 1000;

export function standLater(member: Member, wait: number): void {
  if (kindOf(member.daemon) === 'site') setTimer(member, 'turn', wait + randomInteger(member.world, 1, SPREAD_MS));
}

export function adopt(member: Member, lease: Lease): void {
  const { world, ticket } = member;
  const { promise, rules } = ticket;
  ticket.lease = { ...lease };
  if (promise && promise.since <= lease.since) delete ticket.promise;
  if (ticket.wish === 'lost' || leaderOf(ticket, world.now)) delete ticket.wish;
  if (!leads(member)) delete ticket.commitAt;
  delete ticket.isLost;
  delete ticket.vote;
  storeTicket(member);
  if (lease.leader === null || rules.isManual) return;
  setTimer(member, 'expiry', lease.expires - world.now);
  if (leads(member)) setTimer(member, 'turn', lease.since + renewalOf(rules) - world.now);
}

/** Hears what another member knows. */
export function learn(member: Member, from: string, known: Lease): void {
  const { daemon, ticket } = member;
  const { lease, rules } = ticket;
  if (rules.isManual && leads(member)) {
    if (known.leader === from) ticket.rival = from;
    else if (ticket.rival === from) delete ticket.rival;
    return;
  }
  if (known.since <= lease.since) return;
  const isNews = known.leader !== lease.leader;
  if (isNews && known.leader === daemon.address && !rules.isManual) {
    // It can't know whether that grant was ever committed, so it has to win the ticket again.
    say(member, "ticket was granted to us (and we didn't know)", 'warning');
    adopt(member, { ...known, expires: member.world.now });
    return;
  }
  if (isNews) say(member, known.leader ? `ticket granted to ${known.leader} (says ${from})` : `${from} revokes ticket`);
  if (isNews && ticket.round?.kind === 'HrtB') delete ticket.round;
  adopt(member, known);
}

export function noticeExpiry(member: Member): void {
  const { world, machine, daemon, ticket } = member;
  const { leader } = ticket.lease;
  if (ticket.isLost || leader === null || leaderOf(ticket, world.now) !== null) return;
  ticket.isLost = true;
  delete ticket.commitAt;
  say(member, leader === daemon.address ? 'lost majority (revoking locally)' : `lost at ${leader}`, 'warning');
  record(world, 'ticket.expired', machine.name, { ticket: ticket.rules.name, site: leader });
  storeTicket(member);
  standLater(member, ticket.rules.acquireAfter);
}

/** A daemon that has just started doesn't know what the one before it has promised to a site that is silent now. */
function mayHaveForgotten({ world, daemon, ticket }: Member): boolean {
  const isYoung = world.now < daemon.startedAt + ticket.rules.expire;
  return isYoung && otherSites(daemon).some((site) => entryOf(daemon.peers, site)?.heardAt === null);
}

/** Whether it agrees to a site's question. A site asks itself too. */
export function agrees(member: Member, site: string, { kind, lease, reason }: Question): boolean {
  if (kind !== 'RVot' && kind !== 'HrtB') return true;
  const { world, ticket } = member;
  const isBound = (to?: Lease) => to !== undefined && to.expires > world.now && to.leader !== site;
  if (isBound(ticket.lease) || isBound(ticket.promise) || lease.since < ticket.lease.since) return false;
  if (kind === 'HrtB') {
    if (lease.expires > (ticket.promise?.expires ?? 0)) ticket.promise = { ...lease };
    return true;
  }
  if (reason === 'lost' && mayHaveForgotten(member)) return false;
  if (ticket.vote && ticket.vote.until > world.now && ticket.vote.site !== site) return false;
  ticket.vote = { site, until: world.now + ticket.rules.timeout };
  return true;
}
