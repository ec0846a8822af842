import { entryOf } from '../kernel/records';
import { readFileIfThere } from '../machine/files';
import { holdsAddress } from '../network/interfaces';
import { connect } from '../network/reach';
import { CIB_PATH } from '../pacemaker/cib/disk';
import type { BoothDaemon, Ticket } from '../world/booth';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { MachineView } from './cluster-view';
import type { WaitView } from './mechanism-view';
import type { Timer } from './timer-view';
import type { BallotView, BoothView } from './voting-view';

interface Member {
  readonly machine: Machine;
  readonly daemon: BoothDaemon;
}

interface Voter extends Member {
  readonly ticket: Ticket;
}

function canSend(world: World, { machine, daemon }: Member, to: Member): boolean {
  if (!holdsAddress(world, machine, daemon.address)) return false;

  const way = connect(world, machine.name, to.daemon.address, daemon.config.port, 'udp');
  return way.kind === 'connected' && way.machine === to.machine.name;
}

const areInTouch = (world: World, a: Member, b: Member): boolean =>
  a.daemon === b.daemon || (canSend(world, a, b) && canSend(world, b, a));

/** The cluster behind a site's address. One whose boothd is down still has the address in its stored configuration. */
function siteAt(world: World, machines: Readonly<Record<string, MachineView>>, address: string): string | undefined {
  const all = Object.values(world.machines);
  const host =
    all.find(({ booth }) => booth?.some((daemon) => daemon.address === address)) ??
    all.find((machine) => readFileIfThere(machine, CIB_PATH)?.includes(`name="ip" value="${address}"`));

  return host && entryOf(machines, host.name)?.site;
}

/** A member backs the holder for as long as the lease is valid, and after that the site that it last voted for. */
const choiceOf = ({ isLost, vote, lease }: Ticket) => (isLost ? vote?.site : lease.leader);

const leaseOf = ({ isLost, rules, lease }: Ticket): Timer | undefined =>
  isLost || rules.isManual ? undefined : { since: lease.since, until: lease.expires };

const runningMembers = (world: World): Member[] =>
  Object.values(world.machines).flatMap((machine) =>
    machine.power === 'running' ? (machine.booth ?? []).map((daemon) => ({ machine, daemon })) : [],
  );

function votersByTicket(members: readonly Member[]) {
  const voters = members.flatMap((member) => member.daemon.tickets.map((ticket): Voter => ({ ...member, ticket })));
  return [...Map.groupBy(voters, ({ ticket }) => ticket.rules.name)];
}

/** The voters with whom the site at `address` can renew a lease. Without a majority, it can't even renew its own. */
function renewedBy(world: World, all: readonly Voter[], address: string): readonly Voter[] {
  const site = all.find(({ daemon }) => daemon.address === address);
  if (!site) return [];

  const inTouch = all.filter((voter) => areInTouch(world, site, voter));
  return 2 * inTouch.length > site.daemon.config.members.length ? inTouch : [];
}

/** A ticket's lease always runs, but it only runs out where its holder can't renew it. */
export function leaseWaitsOf(world: World): WaitView[] {
  return votersByTicket(runningMembers(world)).flatMap(([subject, all]) =>
    all.flatMap((voter): WaitView[] => {
      const { rules, lease } = voter.ticket;
      if (!lease.leader || !leaseOf(voter.ticket) || renewedBy(world, all, lease.leader).includes(voter)) return [];

      return [
        {
          kind: 'lease',
          machine: voter.machine.name,
          subject,
          since: lease.expires - rules.expire,
          until: lease.expires,
        },
      ];
    }),
  );
}

function ballotOf(world: World, all: readonly Voter[], address: string, voters: number) {
  const candidate = all.find(({ daemon }) => daemon.address === address);
  const renewed = renewedBy(world, all, address);

  const backers = all.filter(({ ticket }) => choiceOf(ticket) === address);
  const votes = backers.map((voter) => ({
    voter: voter.machine.name,
    expiry: renewed.includes(voter) ? undefined : leaseOf(voter.ticket),
  }));

  const holder = votes.find(({ voter }) => voter === candidate?.machine.name) ?? votes[0];
  // The votes that last come first, so that those which run out leave no holes.
  const lastingFirst = votes.toSorted((a, b) => Number(Boolean(a.expiry)) - Number(Boolean(b.expiry)));
  return { votes: lastingFirst, voters, expiry: holder?.expiry };
}

/** Whom each running boothd reaches, and which site it backs. */
export function boothOf(world: World, machines: Readonly<Record<string, MachineView>>): BoothView | undefined {
  const members = runningMembers(world);
  if (members.length === 0) return undefined;

  const ballots = votersByTicket(members).flatMap(([ticket, all]) => {
    const configured = all[0].daemon.config.members;
    return configured.flatMap(({ kind, address }): BallotView[] => {
      const site = kind === 'site' && siteAt(world, machines, address);
      return site ? [{ ticket, site, ...ballotOf(world, all, address, configured.length) }] : [];
    });
  });

  const peersOf = (member: Member) => members.filter((other) => other !== member && areInTouch(world, member, other));
  return {
    members: members.map((member) => ({
      machine: member.machine.name,
      peers: peersOf(member).map(({ machine }) => machine.name),
    })),
    ballots,
  };
}
