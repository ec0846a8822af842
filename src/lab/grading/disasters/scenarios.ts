/** The faults that each kind of disaster stands for. docs/reference/disasters.md lists them. */

import type { NeededLink, NeededServer } from '../../../analysis/shop/needs';
import type { Fault } from '../../../faults/fault';
import { breakDisk, setPduDead } from '../../../faults/hardware';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { DisasterKind } from '../../format/disaster-kinds';
import { TITLES } from './messages';
import type { ShopCopy } from './shop-copy';
import { activeMachines, cardsOn, networksOf, type Targets } from './targets';

/** Returns false if the fault isn't possible. */
export type Strike = (copy: ShopCopy) => boolean;

export interface Scenario {
  readonly title: Translated;
  readonly strike: Strike;
  /** This machine then loses its power: a moment later, or once the shop is at rest. */
  readonly powerCut?: { readonly machine: string; readonly isSudden: boolean };
  /** It wakes once the shop is at rest, unless something has reset it. */
  readonly sleeper?: string;
  /** Once something has reset the sleeper, it stays off until the repair. */
  readonly staysOff?: true;
  /** The wait counts only from the repair. */
  readonly mayStayClosed?: true;
  /** It never returns. */
  readonly lostMachine?: string;
  /** Names a scenario that several disasters play in the same world, so that they can share its run. */
  readonly sharedAs?: string;
}

const injecting =
  (...faults: Fault[]): Strike =>
  (copy) =>
    copy.inject(...faults);

const killing =
  (machine: string): Strike =>
  (copy) => {
    copy.kill(machine);
    return true;
  };

const unplugged = (machine: string): Fault => ({ kind: 'power', machine, action: 'off' });
const pulled = (machine: string, nic: string): Fault => ({ kind: 'cable', machine, nic, plugged: false });

/** A freeze would stop a guest's watchdog too, which no setting could help. A panic leaves it running. */
const frozen = ({ name, sbd }: Machine): Fault => ({
  kind: 'power',
  machine: name,
  action: sbd && !sbd.withoutWatchdog ? 'crash' : 'freeze',
});

const isTarget = ({ machines }: Targets, name: string) => machines.some((machine) => machine.name === name);

function signals(targets: Targets, role: NeededServer['role'], action: 'kill' | 'stop'): Scenario[] {
  const servers = targets.needs.servers.filter((server) => server.role === role && isTarget(targets, server.machine));
  const distinct = new Map(servers.map((server) => [`${server.machine} ${server.process}`, server]));

  return [...distinct.values()].map(({ machine, process }) => ({
    title: TITLES[action](process, machine),
    strike: injecting({ kind: 'process', machine, name: process, action }),
  }));
}

export const powerLoss = (machine: string): Scenario => ({
  title: TITLES.power(machine),
  strike: killing(machine),
  sharedAs: machine,
});

function cables(targets: Targets): Scenario[] {
  return targets.machines.flatMap((machine) =>
    networksOf(targets, machine).flatMap((network) =>
      cardsOn(machine, network).map((nic) => ({
        title: TITLES.cable(machine.name, nic, network),
        strike: injecting(pulled(machine.name, nic)),
      })),
    ),
  );
}

/** No design can keep its customers without their own network. */
function switches(targets: Targets): Scenario[] {
  const { world, needs, machines } = targets;
  const isCustomers = (name: string) =>
    needs.links.some(({ network, purpose }) => network === name && purpose === 'customers');
  const networks = new Set(machines.flatMap((machine) => networksOf(targets, machine)));

  return [...networks]
    .filter((network) => !isCustomers(network))
    .map((network) => {
      const faults = Object.values(world.machines)
        .filter(({ kind }) => kind === 'guest')
        .flatMap((machine) => cardsOn(machine, network).map((nic) => pulled(machine.name, nic)));
      return { title: TITLES.switch(network), strike: injecting(...faults) };
    });
}

/** A fence device that only claims success does no harm to a dead machine. One that wakes up shows it. */
function bmcs({ world, needs, machines }: Targets): Scenario[] {
  const managed = machines.filter(({ name }) => world.rack?.bmcs.some(({ machine }) => machine === name));
  const active = managed.filter(({ name }) => activeMachines(needs).includes(name));

  return [
    ...managed.map(({ name }) => ({ title: TITLES.deadWithBmc(name), strike: injecting(unplugged(name)) })),
    ...active.map((machine) => ({
      title: TITLES.frozenWithBmc(machine.name),
      strike: injecting({ kind: 'fence', machine: machine.name, state: 'fails' }, frozen(machine)),
      sleeper: machine.name,
    })),
  ];
}

function pdus(targets: Targets): Scenario[] {
  const feeding = targets.world.rack?.pdus.filter(({ outlets }) =>
    outlets.some(({ machine }) => isTarget(targets, machine)),
  );

  return (feeding ?? []).map(({ address }) => ({
    title: TITLES.pdu(address),
    strike: (copy) => {
      copy.change((world) => setPduDead(world, address, true));
      return true;
    },
  }));
}

/** A machine whose system disk dies goes down, and never boots again. */
function disks(targets: Targets): Scenario[] {
  const { needs } = targets;
  const hit = needs.disks.filter(({ machine }) => isTarget(targets, machine));
  const systems = new Set([
    ...hit.filter(({ isSystem }) => isSystem).map(({ machine }) => machine),
    ...activeMachines(needs).filter((machine) => isTarget(targets, machine)),
  ]);

  return [
    ...hit
      .filter(({ isSystem }) => !isSystem)
      .map(
        ({ machine, device }): Scenario => ({
          title: TITLES.disk(machine, device),
          strike: (copy) => copy.change((world) => breakDisk(world, machine, device)),
        }),
      ),
    ...[...systems].map((machine) => ({
      title: TITLES.systemDisk(machine),
      strike: killing(machine),
      lostMachine: machine,
    })),
  ];
}

/** The sudden power cut finds orders that weren't sent yet. The later one finds a stale copy that may take over. */
function staleCopies(links: readonly NeededLink[], machine: string, keeper?: string): Scenario[] {
  const cuts = links.map(({ network, from, to }): Fault => ({ kind: 'link', network, from, to, cut: true }));
  if (cuts.length === 0) return [];

  return [false, true].map((isSudden) => ({
    title: keeper ? TITLES.cutOffCopy(keeper, machine, isSudden) : TITLES.replication(machine, isSudden),
    strike: injecting(...cuts),
    powerCut: { machine, isSudden },
    mayStayClosed: true,
  }));
}

/** A machine may write each copy itself, as to an LVM mirror of two targets. Then it, or another copy, loses its power. */
function writtenCopies(targets: Targets): Scenario[] {
  const { links, keepers } = targets.needs;
  const written = keepers.filter(
    (keeper) => !links.some(({ purpose, to }) => purpose === 'replication' && to === keeper),
  );
  if (written.length < 2) return [];

  return written.flatMap((keeper) => {
    const feeds = links.filter(({ purpose, to }) => purpose !== 'customers' && to === keeper);
    const others = new Set([...feeds.map(({ from }) => from), ...written.filter((other) => other !== keeper)]);

    return [...others].flatMap((machine) => (isTarget(targets, machine) ? staleCopies(feeds, machine, keeper) : []));
  });
}

function replication(targets: Targets): Scenario[] {
  const { needs } = targets;
  const sources = activeMachines(needs).filter((machine) => isTarget(targets, machine));
  const streamsOf = (machine: string) =>
    needs.links.filter(({ purpose, from, to }) => purpose === 'replication' && (from === machine || to === machine));

  return [...sources.flatMap((machine) => staleCopies(streamsOf(machine), machine)), ...writtenCopies(targets)];
}

function blackout({ world }: Targets): Scenario[] {
  const guests = Object.values(world.machines).filter(({ kind, power }) => kind === 'guest' && power === 'running');
  const faults = guests.map(({ name }) => unplugged(name));

  return [{ title: TITLES.blackout, strike: injecting(...faults), mayStayClosed: true }];
}

export const SCENARIOS: Readonly<Record<DisasterKind, (targets: Targets) => Scenario[]>> = {
  kill: (targets) => signals(targets, 'web', 'kill'),
  hang: (targets) => signals(targets, 'web', 'stop'),
  'kill-database': (targets) => signals(targets, 'database', 'kill'),
  'power-off': ({ machines }) => machines.map(({ name }) => powerLoss(name)),
  freeze: ({ machines }) =>
    machines.map((machine) => ({
      title: TITLES.freeze(machine.name),
      strike: injecting(frozen(machine)),
      sleeper: machine.name,
    })),
  uplink: cables,
  switch: switches,
  bmc: bmcs,
  pdu: pdus,
  disk: disks,
  replication,
  blackout,
};
