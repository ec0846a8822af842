import type { PublicView } from '../../../../engine/view';
import type { CopyView, GuestView, RouterView } from '../../../../views/role-view';
import type { ServiceMessages } from './messages';
import { replicationOf, volumeNames } from './service-text';

interface Member {
  readonly machine: string;
  readonly role: string;
  readonly detail: string;
  /** It is connected to no other member. */
  readonly isApart?: boolean;
  /** Work that only this member has. */
  readonly loss?: string;
  readonly state: 'primary' | 'secondary' | 'absent';
  /** The machine that it receives data or advertisements from. */
  readonly source?: string | undefined;
}

/** Machines of which exactly one should lead: the copies of a database or a guest, or the routers of a VRRP instance. */
export interface RoleGroup {
  readonly key: string;
  readonly name: string;
  readonly tone: 'good' | 'warn' | 'bad';
  readonly text: string;
  readonly members: readonly Member[];
}

type Verdict = Pick<RoleGroup, 'tone' | 'text'>;

const leadersOf = (members: readonly Member[]) =>
  members.flatMap(({ state, machine }) => (state === 'primary' ? machine : []));

function databaseGroup(key: string, copies: readonly CopyView[], { postgres: t }: ServiceMessages): RoleGroup {
  const members = copies.map(
    ({ machine, role, isRunning, isSync, upstream, lsn, timeline, stranded }): Member => ({
      machine,
      role: isRunning ? t[isSync ? 'sync' : role] : t.stopped(t[role]),
      detail: t.position(lsn, timeline),
      loss: stranded && t.stranded(stranded.commits, stranded.missingOn),
      state: !isRunning ? 'absent' : role === 'primary' ? 'primary' : 'secondary',
      source: upstream,
    }),
  );
  const [primary, second] = leadersOf(members);
  const apart = members.flatMap(({ state, source, machine }) => (state === 'primary' || source ? [] : machine));
  const verdict = (): Verdict => {
    if (second) return { tone: 'bad', text: t.several };
    if (!primary) return { tone: 'warn', text: t.none };
    return apart.length > 0
      ? { tone: 'warn', text: t.apart(apart.join(', ')) }
      : { tone: 'good', text: t.streaming(primary) };
  };
  return { key, name: 'PostgreSQL', members, ...verdict() };
}

function routerGroup(key: string, routers: readonly RouterView[], { vrrp: t }: ServiceMessages): RoleGroup {
  const [master, second] = routers.flatMap(({ state, machine }) => (state === 'MASTER' ? machine : []));
  const members = routers.map(({ machine, state, priority, hears, tracks }): Member => {
    const failed = state === 'FAULT' && tracks.find(({ hasFailed }) => hasFailed);
    return {
      machine,
      role: state,
      detail: failed ? t.failed(failed.name) : t.priority(priority),
      state: state === 'MASTER' ? 'primary' : state === 'BACKUP' ? 'secondary' : 'absent',
      source: second ? undefined : hears[0],
    };
  });
  const group = { key, name: `VRRP ${key}`, members };
  if (second) return { ...group, tone: 'bad', text: t.several };
  return master ? { ...group, tone: 'good', text: t.holds(master) } : { ...group, tone: 'warn', text: t.none };
}

function guestGroup(key: string, copies: readonly GuestView[], { guest: t }: ServiceMessages): RoleGroup {
  const hosts = copies.flatMap(({ state, machine }) => (state === 'arriving' ? [] : machine));
  const members = copies.map(
    ({ machine, state, disk = '' }): Member => ({
      machine,
      role: t.state[state],
      detail: disk.replace(/.*\//, ''),
      state: state === 'running' ? 'primary' : 'secondary',
      source: state === 'arriving' ? hosts[0] : undefined,
    }),
  );
  const group = { key, name: t.name(key), members };
  if (copies.some(({ isDuplicate }) => isDuplicate)) return { ...group, tone: 'bad', text: t.twice };

  const target = copies.find(({ state }) => state === 'arriving');
  if (target) return { ...group, tone: 'good', text: t.migrating(target.machine) };
  return copies.every(({ state }) => state === 'running')
    ? { ...group, tone: 'good', text: t.runs(hosts.join(', ')) }
    : { ...group, tone: 'warn', text: t.notServing };
}

export function roleGroupsOf({ roles: { copies, routers, guests } }: PublicView, t: ServiceMessages): RoleGroup[] {
  const systems = [...new Set(copies.map(({ system }) => system))];
  const addresses = [...new Set(routers.map(({ address }) => address))];
  return [
    ...systems.map((key) =>
      databaseGroup(
        key,
        copies.filter(({ system }) => system === key),
        t,
      ),
    ),
    ...[...Map.groupBy(guests, ({ name }) => name)].map(([key, same]) => guestGroup(key, same, t)),
    ...addresses.map((key) =>
      routerGroup(
        key,
        routers.filter(({ address }) => address === key),
        t,
      ),
    ),
  ];
}

function volumeGroup(view: PublicView, volume: string, t: ServiceMessages): RoleGroup {
  const { copies, tone, text, source } = replicationOf(view, volume, t);
  const members = copies.map(
    ({ machine, role, disk, peers }): Member => ({
      machine,
      role: `${volume} ${role}`,
      detail: peers.length > 0 ? disk : `${disk}, ${role === 'Primary' ? t.drbd.alone : t.drbd.behind}`,
      isApart: peers.length === 0,
      state: role === 'Primary' ? 'primary' : 'secondary',
      source: source !== null && peers.includes(source) ? source : undefined,
    }),
  );
  return { key: `DRBD ${volume}`, name: `DRBD ${volume}`, tone, text, members };
}

/** The DRBD volumes, and all other groups of which one member should lead. */
export const replicatedGroupsOf = (view: PublicView, t: ServiceMessages): RoleGroup[] => [
  ...volumeNames(view).map((volume) => volumeGroup(view, volume, t)),
  ...roleGroupsOf(view, t),
];
