/** How a site gets a ticket, keeps it and gives it up: votes, then a heartbeat that a majority acknowledges, then the news. */

import { entryOf, setEntry } from '../../../../kernel/records';
import { addProcess } from '../../../../machine/systemd/processes';
import type { Lease, Round } from '../../../../world/booth';
import { renewalOf } from './config';
import { adopt, agrees, standLater } from './lease';
import { leads, type Member, otherSites, type Question, say, send, setTimer } from './member';
import { storedTicket, storeTicket } from './store';

const questionOf = ({ ticket }: Member, { id, kind, lease }: Round): Question => ({
  id,
  kind,
  lease,
  reason: ticket.wish ?? null,
});

const silentIn = ({ daemon }: Member, { answers }: Round) =>
  Object.keys(daemon.peers).filter((peer) => entryOf(answers, peer) === undefined);

const hasMajority = ({ daemon }: Member, { answers }: Round) =>
  Object.values(answers).filter(Boolean).length * 2 > daemon.config.members.length;

const allSitesAgree = ({ daemon }: Member, { answers }: Round) =>
  otherSites(daemon).every((site) => entryOf(answers, site));

export function ask(member: Member, kind: Round['kind'], lease = member.ticket.lease): void {
  const { world, daemon, ticket } = member;
  const round: Round = { id: world.sequence++, kind, lease: { ...lease }, answers: {}, tries: 0 };
  const question = questionOf(member, round);
  setEntry(round.answers, daemon.address, agrees(member, daemon.address, question));
  ticket.round = round;
  for (const peer of silentIn(member, round)) send(member, peer, question);
  setTimer(member, 'round', ticket.rules.timeout);
}

/** The lease that this site asks for. It counts from before anybody has agreed, so nobody's ends sooner than the holder's. */
function proposal(member: Member): Lease {
  const { world, daemon, ticket } = member;
  const term = ticket.lease.term + (leads(member) ? 0 : 1);
  return { term, leader: daemon.address, since: world.now, expires: world.now + ticket.rules.expire };
}

/** Renews the ticket, or stands for it, if the site is fit to have it. */
export function takeTurn(member: Member): void {
  const { ticket } = member;
  if (ticket.isLost) ticket.wish ??= 'lost';
  if (!ticket.wish && !leads(member)) return;
  const unmet = ticket.rules.prerequisites.find(({ byHand, name, equals, value }) => {
    const present = entryOf(storedTicket(member), name);
    return byHand === (ticket.wish !== 'lost') && (present === undefined || (present === value) !== equals);
  });
  if (unmet && ticket.wish) {
    say(member, `'${unmet.name}' attr-prereq failed`, 'warning');
    deny(member, 'attr-prereq');
  } else if (ticket.rules.handler.length > 0) runHandler(member);
  else proceed(member);
}

function runHandler({ world, machine, daemon, ticket }: Member): void {
  // Its end is told to the unit's behaviour, whoever has started the daemon.
  const unit = `booth@${daemon.config.name}.service`;
  const argv = [...ticket.rules.handler];
  const env = {
    PATH: '/usr/sbin:/usr/bin',
    BOOTH_TICKET: ticket.rules.name,
    BOOTH_LOCAL: daemon.address,
    BOOTH_CONF_NAME: daemon.config.name,
    BOOTH_CONF_PATH: daemon.config.path,
    BOOTH_TICKET_EXPIRES: ticket.wish ? '0' : `${Math.floor((world.epoch + ticket.lease.expires) / 1000)}`,
  };
  const process = machine.processes[addProcess(world, machine, { command: argv.join(' '), unit, ppid: daemon.pid })];
  if (process) process.execute = { unit, argv, env, cwd: '/', user: 'hacluster' };
}

/** `failure`: how the handler has ended, unless well. */
export function handlerEnded(member: Member, failure: string | null): void {
  if (failure === null) {
    proceed(member);
    return;
  }
  say(member, `handler "${member.ticket.rules.handler[0]}" failed: ${failure}`, 'warning');
  say(member, 'we are not allowed to acquire ticket', 'warning');
  deny(member, 'before-acquire-handler');
  if (leads(member)) giveUp(member, member.daemon.address);
}

function deny(member: Member, denial: NonNullable<Member['ticket']['denial']>): void {
  member.ticket.denial = denial;
  delete member.ticket.wish;
  if (member.ticket.isLost) standLater(member, renewalOf(member.ticket.rules));
}

function proceed(member: Member): void {
  const { wish, rules } = member.ticket;
  const lease = proposal(member);
  if (leads(member)) ask(member, 'HrtB', lease);
  else if (wish && rules.isManual) announce(member, lease);
  else if (wish) {
    say(member, `starting new election (term=${member.ticket.lease.term})`);
    ask(member, 'RVot', lease);
  }
}

function announce(member: Member, lease: Lease): void {
  const isNew = !leads(member);
  adopt(member, lease);
  if (isNew) say(member, 'granted successfully here');
  ask(member, 'UpdE');
}

export function hearAnswer(member: Member, from: string, id: number, isYes: boolean): void {
  const { world, ticket } = member;
  const { round } = ticket;
  if (round?.id !== id) return;
  setEntry(round.answers, from, isYes);
  if (round.kind === 'UpdE' && allSitesAgree(member, round)) commit(member, 'all sites replied');
  if (round.kind === 'HrtB' && hasMajority(member, round) && round.lease.expires > world.now)
    announce(member, round.lease);
  else if (silentIn(member, round).length === 0) endRound(member, round);
}

/** An election ends when its time is up; other questions are asked again. */
export function timeOut(member: Member): void {
  const { round, rules } = member.ticket;
  if (!round) return;
  if (round.kind === 'RVot' || round.tries++ >= rules.retries) {
    endRound(member, round);
    return;
  }
  if (round.kind === 'HrtB' && Object.keys(round.answers).length === 1)
    say(member, `no answers to our request (try #${round.tries}), we are alone`, 'warning');
  for (const address of silentIn(member, round)) {
    const peer = entryOf(member.daemon.peers, address);
    if (peer) peer.resent++;
    send(member, address, questionOf(member, round));
  }
  setTimer(member, 'round', rules.timeout);
}

function endRound(member: Member, round: Round): void {
  const { world, ticket } = member;
  const { wish, rules } = ticket;
  delete ticket.round;
  if (!wish) return;
  if (round.kind !== 'RVot' || !hasMajority(member, round)) {
    say(member, 'nobody won elections, new elections');
    standLater(member, rules.timeout);
    return;
  }
  delete ticket.commitAt;
  if (wish === 'granted' && !allSitesAgree(member, round)) {
    const wait = rules.expire + rules.acquireAfter;
    ticket.commitAt = world.now + wait;
    setTimer(member, 'commit', wait);
    say(member, `delaying ticket commit to CIB for ${(wait / 1000).toFixed(3)}`);
    say(member, '(or all sites are reached)');
  }
  ask(member, 'HrtB', proposal(member));
}

export function commit(member: Member, why: string): void {
  if (member.ticket.commitAt === undefined) return;
  delete member.ticket.commitAt;
  say(member, `${why}, committing to CIB`);
  storeTicket(member);
}

export function grant(member: Member, isForced: boolean): void {
  say(member, 'granting ticket');
  delete member.ticket.denial;
  member.ticket.wish = isForced ? 'forced' : 'granted';
  takeTurn(member);
}

/** Ends the lease now. One that still names its leader has expired, and other sites stand for it. */
function giveUp(member: Member, leader: string | null): void {
  const { now } = member.world;
  const { term, since } = member.ticket.lease;
  adopt(member, { term, leader, since: Math.max(now, since + 1), expires: now });
  ask(member, 'Revk');
}

export function revoke(member: Member): void {
  const { rival } = member.ticket;
  say(member, 'revoking ticket');
  delete member.ticket.rival;
  giveUp(member, rival ?? null);
}
