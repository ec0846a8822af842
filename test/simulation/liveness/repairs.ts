/**
 * What a real cluster needs an administrator for. Each repair is made only on the evidence that calls for it: a blind reboot
 * or cleanup would also cure the simulator's own faults.
 */
import { exists } from '../../../src/machine/files';
import { kindOf } from '../../../src/programs/cluster/booth/boothd/member';
import type { Postmaster } from '../../../src/servers/postgresql/postmaster';
import { serversOn } from '../../../src/servers/sql/server';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import type { Step } from '../driver';
import { elementsNamed, isActive, type Member } from './inventory';
import { commandOn } from './moves';

/** Returns a command for the machine, or something falsy if it needs none. */
type Repair = (machine: Machine, member: Member, world: World) => string | false | undefined;

const PGSQL_LOCK = '/var/lib/pgsql/tmp/PGSQL.lock';

const postgresOn = (machine: Machine) => serversOn<Postmaster>(machine, 'postgres')[0];

const startDaemons: Repair = (machine, { units }) => {
  const stopped = units.filter((unit) => !isActive(machine, unit));
  return stopped.length > 0 && `systemctl reset-failed; systemctl start --no-block ${stopped.join(' ')}`;
};

/** A node that boots while its target is unreachable gives up logging in. */
const logIn: Repair = ({ iscsi }, { iscsiSessions }) =>
  (iscsi?.sessions.length ?? 0) < iscsiSessions && 'iscsiadm -m node --login';

/** DRBD drops the connection after a split brain, until one side's changes are discarded. */
const resolveSplitBrain: Repair = ({ drbd = {}, log }) => {
  const alone = Object.values(drbd).find(({ link }) => !link);
  if (!alone || !log.some(({ message }) => /Split-Brain/i.test(message))) return false;
  return `drbdadm connect ${alone.role === 'Secondary' ? '--discard-my-data ' : ''}all`;
};

/** The pgsql agent doesn't start a former primary, and a standby can't follow a timeline that forked before its position. */
const rebuildStandby: Repair = (machine, _member, world) => {
  const server = postgresOn(machine);
  const primary = Object.values(world.machines).find((each) => postgresOn(each) && !postgresOn(each)?.isStandby);
  const isLocked = !server && exists(machine, PGSQL_LOCK);
  if (!primary) return isLocked && `rm ${PGSQL_LOCK}`;

  const hasDiverged =
    server?.isStandby &&
    !postgresOn(primary)?.senders?.some(({ isStreaming }) => isStreaming) &&
    (server.receiver?.target !== undefined || /timeline|ahead/.test(server.failure ?? ''));
  const copy = `pg_basebackup -h ${primary.name} -D copy || exit; pg_ctl stop -D data; rm -r data; mv copy data`;
  return (isLocked || hasDiverged) && `su - postgres -c '${copy}' && rm -f ${PGSQL_LOCK}`;
};

/** Only booth's daemons and the CIBs' status remember a grant, and booth manages only granted tickets (see boothd(8)). */
const grantForgottenTicket: Repair = (machine, _member, world) => {
  const daemons = Object.values(world.machines).flatMap(({ booth }) => booth ?? []);
  const site = daemons.find((daemon) => kindOf(daemon) === 'site');
  if (!site || !machine.booth?.includes(site) || daemons.length < site.config.members.length) return false;

  const isForgotten = daemons.every(({ tickets }) => tickets.every(({ lease }) => lease.since < 0));
  return isForgotten && site.tickets.map(({ rules }) => `pcs booth ticket grant ${rules.name}`).join('; ');
};

const clearFailures: Repair = ({ pacemaker }) => {
  if (!pacemaker?.cib || pacemaker.controller.dc !== pacemaker.nodeName) return false;
  const pairs = elementsNamed(pacemaker.cib, 'nvpair');
  return pairs.some(({ attributes }) => attributes.name?.startsWith('fail-count-')) && 'pcs resource cleanup';
};

const REPAIRS = [startDaemons, logIn, resolveSplitBrain, rebuildStandby, grantForgottenTicket, clearFailures];

export function repairsFor(world: World, members: readonly Member[]): Step[] {
  const machineOf = ({ machine }: Member) => world.machines[machine] as Machine;
  const boots = members.map(machineOf).flatMap(({ name, power }): Step[] => {
    if (power !== 'off' && power !== 'crashed') return [];
    return [{ fault: { kind: 'power', machine: name, action: power === 'off' ? 'on' : 'reset' } }];
  });
  if (boots.length > 0) return boots;

  const running = members.filter((member) => machineOf(member).power === 'running');
  return REPAIRS.flatMap((repair) =>
    running.flatMap((member) => {
      const command = repair(machineOf(member), member, world);
      return command ? commandOn(member, command) : [];
    }),
  );
}
