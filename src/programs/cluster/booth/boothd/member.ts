/** A member of a booth formation at work on one ticket: its log, its timers and its datagrams. */
import CRC32 from 'crc-32';
import { schedule } from '../../../../kernel/events';
import { plain } from '../../../../kernel/plain';
import { entryOf } from '../../../../kernel/records';
import { bytesOf } from '../../../../machine/bytes';
import { logTo } from '../../../../machine/log';
import { holdsAddress } from '../../../../network/interfaces';
import { connect } from '../../../../network/reach';
import { isLost } from '../../../../network/weak-links';
import type { BoothDaemon, ElectionReason, Lease, Round, Ticket } from '../../../../world/booth';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';

declare module '../../../../kernel/events' {
  interface EventMap {
    'booth.timer': Whom & { timer: Timer };
    'booth.packet': Whom & { from: string; key: number; known: Lease; message: Message };
  }
}

/** Answers are overdue; the lease runs out; it is time to renew or to stand for election; a grant has waited enough. */
export type Timer = 'round' | 'expiry' | 'turn' | 'commit';

export type Question = Pick<Round, 'id' | 'kind' | 'lease'> & { readonly reason: ElectionReason | null };
type Message = Question | { readonly kind: 'answer'; readonly id: number; readonly agrees: boolean };

export interface Whom {
  machine: string;
  pid: number;
  ticket: string;
}

/** Drafts, all four. */
export interface Member {
  readonly world: World;
  readonly machine: Machine;
  readonly daemon: BoothDaemon;
  readonly ticket: Ticket;
}

export function memberOf(world: World, whom: Whom): Member | undefined {
  const machine = world.machines[whom.machine];
  const daemon = machine?.booth?.find(({ pid }) => pid === whom.pid);
  const ticket = daemon?.tickets.find(({ rules }) => rules.name === whom.ticket);
  return machine && daemon && ticket && { world, machine, daemon, ticket };
}

export const daemonAt = (machine: Machine | undefined, address: string, port: number): BoothDaemon | undefined =>
  machine?.booth?.find((daemon) => daemon.address === address && daemon.config.port === port);

export const kindOf = ({ config, address }: Pick<BoothDaemon, 'config' | 'address'>) =>
  config.members.find((member) => member.address === address)?.kind;

export const otherSites = ({ config, address }: BoothDaemon): string[] =>
  config.members.flatMap((member) => (member.kind === 'site' && member.address !== address ? [member.address] : []));

/** By which a site is known in the CIB. */
export const siteId = (address: string): number => CRC32.buf(bytesOf(address)) & 0x7fffffff;

/** The site whose lease is valid. */
export const leaderOf = ({ lease, rules }: Ticket, now: number): string | null =>
  rules.isManual || lease.expires > now ? lease.leader : null;

export const leads = ({ world, daemon, ticket }: Member): boolean => leaderOf(ticket, world.now) === daemon.address;

const PRIORITIES = { error: 3, warning: 4, info: 6 } as const;
type Level = keyof typeof PRIORITIES;

export function log({ world, machine, daemon }: Omit<Member, 'ticket'>, text: string, level: Level = 'info'): void {
  const { pid } = daemon;
  const from = { identifier: `boothd-${kindOf(daemon)}`, pid, unit: machine.processes[pid]?.unit ?? null };
  logTo(world, machine, { ...from, priority: PRIORITIES[level], message: `[${level}] ${text}` });
}

/** Logs with the ticket's name, state, term and the milliseconds that are left. */
export function say(member: Member, text: string, level?: Level): void {
  const { rules, lease, wish } = member.ticket;
  const state = leads(member) ? 'Lead' : wish ? 'Cndi' : lease.leader ? 'Fllw' : 'Init';
  log(
    member,
    `${rules.name} (${state}/${lease.term}/${Math.max(0, lease.expires - member.world.now)}): ${text}`,
    level,
  );
}

export function setTimer({ world, machine, daemon, ticket }: Member, timer: Timer, delay: number): void {
  const whom = { machine: machine.name, pid: daemon.pid, ticket: ticket.rules.name };
  const key = `booth.${timer}/${Object.values(whom).join('/')}`;
  schedule(world, Math.max(0, delay), 'booth.timer', { ...whom, timer }, { key, machine: machine.name });
}

/** Every datagram also tells the lease that its sender knows. */
export function send({ world, machine, daemon, ticket }: Member, to: string, message: Message): void {
  const { port, key } = daemon.config;
  const peer = entryOf(daemon.peers, to);
  if (peer) peer.sent++;
  const now = plain(world);
  if (!holdsAddress(now, now.machines[machine.name] as Machine, daemon.address)) return;
  const way = connect(now, machine.name, to, port, 'udp');
  if (way.kind !== 'connected' || isLost(world, way.weakness?.lossThere)) return;
  const receiver = daemonAt(now.machines[way.machine], to, port);
  if (!receiver) return;
  const whom = { machine: way.machine, pid: receiver.pid, ticket: ticket.rules.name };
  const packet = { ...whom, from: daemon.address, key, known: ticket.lease, message };
  schedule(world, Math.ceil(way.latencyMs / 2), 'booth.packet', packet, { machine: way.machine });
}
