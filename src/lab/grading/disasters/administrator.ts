/** What the test does in an administrator's place. */

import { settingsOf } from '../../../agents/ocf/pgsql/settings';
import { lockedOut } from '../../../analysis/diagnosis/pgsql';
import { clustersOf, findNode } from '../../../analysis/facts/clusters';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { unitFacts } from '../../../analysis/facts/units';
import { failedCalls, promotedOn } from '../../../analysis/judge/roles';
import { setPduDead } from '../../../faults/hardware';
import { entryOf } from '../../../kernel/records';
import { switchOutlet } from '../../../machine/mains';
import type { Postmaster } from '../../../servers/postgresql/postmaster';
import { serversOn } from '../../../servers/sql/server';
import { quoteIfNeeded as quote } from '../../../shell/bash/quote';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { ShopCopy } from './shop-copy';

const primitivesOf = (world: World) => clustersOf(world).flatMap(({ cib }) => primitivesIn(cib));

/** Repairs the hardware, and switches on what ran before. It types no command, and a dead disk stays dead. */
export function repairHardware(copy: ShopCopy, lostMachine?: string): void {
  const { start } = copy;
  for (const machine of copy.dead) if (machine !== lostMachine) copy.dead.delete(machine);

  copy.change((world) => {
    for (const { address, isDead } of world.rack?.pdus ?? []) if (isDead) setPduDead(world, address, false);
  });
  copy.inject({ kind: 'heal' });

  // Fencing with the action `off` leaves a PDU's outlets off, and without them no power button works.
  for (const { address, outlets } of start.rack?.pdus ?? [])
    for (const [index, outlet] of outlets.entries())
      if (outlet.on) copy.change((world) => switchOutlet(world, address, index + 1, true));

  for (const { name: machine, power: earlier } of Object.values(start.machines)) {
    const power = entryOf(copy.world.machines, machine)?.power;
    if (earlier !== 'running' || machine === lostMachine) continue;

    if (power === 'paused') copy.inject({ kind: 'power', machine, action: 'thaw' });
    else if (power === 'off' || power === 'crashed') copy.inject({ kind: 'power', machine, action: 'on' });
  }
}

/**
 * A PostgreSQL primary that lost its power is meant to wait for a person. If no standby was fit to take over, the primary
 * still has the latest data, and that person lets it start. Returns whether it did.
 */
export async function unlockLastPrimary(copy: ShopCopy, name: string): Promise<boolean> {
  const { world } = copy;
  const machine = entryOf(world.machines, name);
  if (!machine) return false;

  const locked = primitivesOf(world).find(
    (primitive) =>
      failedCalls(machine, primitive).length > 0 &&
      promotedOn(world, primitive.id).length === 0 &&
      lockedOut(world, primitive, machine).length > 0,
  );
  if (!locked) return false;

  const { lockFile } = settingsOf({ machine, parameters: locked.parameters });
  await copy.type(name, `rm ${quote(lockFile)} && crm_resource --cleanup`);
  return true;
}

/** A machine that runs again after a fault, but stays out until an administrator has seen to it. */
export interface Absentee {
  readonly machine: string;
  /** `demotion`: it runs as a second primary. */
  readonly needs: 'start' | 'rebuild' | 'demotion';
}

const lacksCluster = (start: World, machine: Machine): boolean =>
  !machine.corosync &&
  Boolean(entryOf(start.machines, machine.name)?.corosync) &&
  !unitFacts(machine, 'pacemaker').enabled;

const databasesOn = (machine?: Machine) => (machine ? serversOn<Postmaster>(machine, 'postgres') : []);
const hasPrimary = (machine?: Machine) => databasesOn(machine).some(({ isStandby }) => !isStandby);

/** Without Pacemaker, no lock file keeps a former primary from running beside its promoted standby. */
const isSupersededPrimary = (world: World, start: World, machine: Machine): boolean =>
  hasPrimary(machine) &&
  Object.values(start.machines).some(
    (standby) =>
      databasesOn(standby).some(({ receiver }) => receiver?.link.machine === machine.name) &&
      hasPrimary(entryOf(world.machines, standby.name)),
  );

export function absenteesIn(world: World, start: World): Absentee[] {
  const isLockedOut = (machine: Machine) =>
    primitivesOf(world).some((primitive) => lockedOut(world, primitive, machine).length > 0);

  return Object.values(world.machines)
    .filter(({ power }) => power === 'running')
    .flatMap((machine): Absentee[] => {
      if (isSupersededPrimary(world, start, machine)) return [{ machine: machine.name, needs: 'demotion' }];
      if (isLockedOut(machine)) return [{ machine: machine.name, needs: 'rebuild' }];
      return lacksCluster(start, machine) ? [{ machine: machine.name, needs: 'start' }] : [];
    });
}

/** Starts the cluster on machines that have returned without it since `start`. Returns whether there were any. */
export async function startClusters(copy: ShopCopy, start: World): Promise<boolean> {
  const absent = Object.values(copy.world.machines).filter(
    (machine) => machine.power === 'running' && lacksCluster(start, machine),
  );

  for (const { name } of absent) await copy.type(name, 'systemctl start --no-block pacemaker');
  return absent.length > 0;
}

/** Gives each former PostgreSQL primary the present one's data, and forgets the failures. Returns whether there were any. */
export async function clearFailures(copy: ShopCopy): Promise<boolean> {
  const primitives = primitivesOf(copy.world);
  const failed = Object.values(copy.world.machines).filter(
    (machine) => machine.power === 'running' && primitives.some((each) => failedCalls(machine, each).length > 0),
  );

  for (const machine of failed) {
    const causes = primitives.flatMap((primitive) => lockedOut(copy.world, primitive, machine));
    for (const { text } of causes.flatMap(({ commands = [] }) => commands)) await copy.type(machine.name, text);
    await copy.type(machine.name, 'crm_resource --cleanup');
  }
  return failed.length > 0;
}

/** Has the resources of a machine's cluster stay wherever they run. Returns whether it has a cluster. */
export async function preventFailback(copy: ShopCopy, machine: string): Promise<boolean> {
  const cib = findNode(copy.world, machine)?.cluster.cib;
  if (!cib) return false;

  const stickiness = '--meta --set-parameter resource-stickiness --parameter-value INFINITY';
  for (const { id } of primitivesIn(cib).filter((primitive) => primitive.class !== 'stonith'))
    await copy.type(machine, `crm_resource --resource ${quote(id)} ${stickiness}`);
  return true;
}
