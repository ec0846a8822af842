/** What `booth` asks of a daemon. */

import { entryOf } from '../../../kernel/records';
import { inPrefix } from '../../../network/addresses';
import { holdsAddress, interfacesOf } from '../../../network/interfaces';
import { connect } from '../../../network/reach';
import { resolveHost } from '../../../network/resolve';
import type { Process } from '../../../shell/process';
import type { BoothConfig, BoothDaemon } from '../../../world/booth';
import type { ParsedArgs } from '../../kit/options';
import { formatDate } from '../../system/coreutils/dates';
import { BoothError } from './boothd/config';
import { grant, revoke } from './boothd/election';
import { daemonAt, kindOf, leaderOf, type Member, memberOf, type Whom } from './boothd/member';

const CONNECT_MS = 10_000;

export interface Call {
  readonly process: Process;
  readonly given: ParsedArgs;
  readonly config: BoothConfig;
}

export function tell(process: Process, level: 'info' | 'WARN' | 'ERROR', text: string): Promise<void> {
  const time = formatDate(process, process.world.epoch + process.world.now, '%b %d %T');
  return process.stderr.write(`${time} ${process.machine.hostname} booth: [${process.pid}]: ${level}: ${text}\n`);
}

const clock = (process: Process, time: number) => formatDate(process, process.world.epoch + time, '%F %T');

/** The member whose address this machine has, else the last in one of its networks: a site's address floats. */
function localMember({ process: { world, machine }, config }: Call): string {
  const members = config.members.map(({ address }) => address);
  const own = interfacesOf(world, machine).flatMap(({ addresses }) => addresses);
  const found =
    members.find((member) => holdsAddress(world, machine, member)) ??
    members.findLast((member) => own.some(({ address, prefix }) => inPrefix(member, address, prefix)));
  if (found === undefined) throw new BoothError('Cannot find myself in the configuration.');
  return found;
}

function chosenMember(call: Call): string {
  const { process, given, config } = call;
  const name = given.value('s');
  if (name === undefined) return localMember(call);
  const addresses = [name, ...resolveHost(process.world, process.machineName, name)];
  const found = config.members.find(({ kind, address }) =>
    name === 'other' ? kind === 'site' && address !== localMember(call) : addresses.includes(address),
  );
  if (!found) throw new BoothError(`Site "${name}" not configured.`);
  return found.address;
}

async function reach({ process, config }: Call, address: string): Promise<{ machine: string; daemon: BoothDaemon }> {
  await process.sleep(10);
  const way = connect(process.world, process.machineName, address, config.port, 'tcp');
  const machine = way.kind === 'connected' ? process.world.machines[way.machine] : undefined;
  const daemon = daemonAt(machine, address, config.port);
  if (way.kind === 'timeout' || machine?.processes[daemon?.pid ?? 0]?.state === 'T') {
    await process.sleep(CONNECT_MS);
    throw new BoothError(`connect to ${address} got a timeout`);
  }
  if (!machine || !daemon) {
    const reason = machine || way.kind === 'refused' ? 'Connection refused' : 'No route to host';
    throw new BoothError(`connect to ${address} got an error: ${reason}`);
  }
  if (daemon.config.key !== config.key) throw new BoothError('authentication error');
  return { machine: machine.name, daemon };
}

export async function list(call: Call): Promise<number> {
  const { process } = call;
  const { daemon } = await reach(call, chosenMember(call));
  for (const ticket of daemon.tickets) {
    const { rules, lease, commitAt, rival } = ticket;
    const leader = leaderOf(ticket, process.world.now);
    const pending = commitAt === undefined ? '' : ` (commit pending until ${clock(process, commitAt)})`;
    const expiry = leader ? `, expires: ${clock(process, lease.expires)}${pending}` : '';
    await process.stdout.write(
      `ticket: ${rules.name}, leader: ${leader ?? 'NONE'}${rules.isManual ? ' [manual mode]' : expiry}\n`,
    );
    if (rival)
      await process.stdout.write(
        `\nWARNING: The ticket ${rules.name} is granted to multiple sites: ${leader}, ${rival}. Revoke the ticket from the faulty sites.\n`,
      );
  }
  return 0;
}

export async function peers(call: Call): Promise<number> {
  const { process } = call;
  const { daemon } = await reach(call, chosenMember(call));
  for (const { kind, address } of daemon.config.members) {
    const peer = entryOf(daemon.peers, address);
    if (!peer) continue;
    await process.stdout.write(`${kind.padEnd(12)} ${address}, last recv: ${clock(process, peer.heardAt ?? -process.world.epoch)}
\tSent pkts:${peer.sent} error:0 resends:${peer.resent}
\tRecv pkts:${peer.received} error:0 authfail:${peer.unauthentic} invalid:${peer.invalid}\n\n`);
  }
  return 0;
}

/** The ticket of the call at a site, and who has it for all that site knows. */
async function ticketAt(call: Call, address: string) {
  const { process, given, config } = call;
  if (kindOf({ config, address }) === 'arbitrator') {
    const [who, where] = given.has('s') ? [`${address} is`, 'there'] : ["We're", 'here'];
    throw new BoothError(`${who} just an arbitrator, cannot grant/revoke tickets ${where}.`);
  }
  const name = given.operands[0] ?? (config.tickets.length === 1 ? config.tickets[0]?.name : undefined);
  if (name === undefined) throw new BoothError('No ticket given.');
  const { machine, daemon } = await reach(call, address);
  const whom: Whom = { machine, pid: daemon.pid, ticket: name };
  const ticket = memberOf(process.world, whom)?.ticket;
  if (!ticket) throw new BoothError(`ticket "${name}" does not exist`);
  return { whom, rules: ticket.rules, leader: leaderOf(ticket, process.world.now) };
}

export async function grantTicket(call: Call): Promise<number> {
  const { process, given } = call;
  const site = chosenMember(call);
  const { whom, rules, leader } = await ticketAt(call, site);
  if (leader !== null && !(rules.isManual && given.has('F'))) {
    const advice = 'If you wanted to migrate a ticket, use revoke first, then use grant.';
    await tell(process, 'info', `You're granting a granted ticket. ${advice}`);
    return 1;
  }
  process.transact((world) => grant(memberOf(world, whom) as Member, given.has('F')));
  await tell(process, 'info', 'grant request sent, waiting for the result ...');
  const isDecided = await process.until(
    (world) => {
      const ticket = memberOf(world, whom)?.ticket;
      return (!ticket?.wish && ticket?.commitAt === undefined) || undefined;
    },
    given.has('w') || given.has('C') ? undefined : 2 * rules.timeout,
  );
  const ticket = memberOf(process.world, whom)?.ticket;
  if (ticket?.denial) throw new BoothError(`${ticket.denial} for ticket "${rules.name}" failed, grant denied`);
  if (isDecided && ticket?.lease.leader !== site) throw new BoothError('grant failed!');
  const later = 'Giving up on waiting for the definite result. Please use "booth list" later to see the outcome.';
  await tell(process, 'info', isDecided ? 'grant succeeded!' : later);
  return 0;
}

/** Only the site that has a ticket can give it up: the others send the client there. */
export async function revokeTicket(call: Call): Promise<number> {
  const { process, given } = call;
  const { leader: site } = await ticketAt(call, chosenMember(call));
  const there = site === null ? undefined : await ticketAt(call, site);
  if (there?.leader !== site) {
    await tell(process, 'info', 'ticket is not owned');
    return 0;
  }
  const { whom, rules } = there;
  process.transact((world) => revoke(memberOf(world, whom) as Member));
  await tell(process, 'info', 'revoke request sent, waiting for the result ...');
  const patience = given.has('w') ? undefined : rules.timeout;
  await process.until((world) => memberOf(world, whom)?.ticket.round?.kind !== 'Revk' || undefined, patience);
  await tell(process, 'info', 'revoke succeeded!');
  return 0;
}
