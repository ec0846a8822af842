/**
 * The check `notReused`: a goal isn't met with storage or an address from before the lab. Storage is known by the UUIDs on
 * the disks, so it doesn't matter what it was called, who saw it, or where it was kept.
 */

import { clustersOf } from '../../analysis/facts/clusters';
import { lvmFacts } from '../../analysis/facts/lvm';
import { findResources, primitivesIn } from '../../analysis/facts/primitives';
import { checkBaselineOf } from '../../analysis/stress/baseline';
import { COROSYNC_CONF } from '../../corosync/config';
import { entryOf } from '../../kernel/records';
import { exists, volumeAt } from '../../machine/files';
import { JUST_CREATED } from '../../storage/drbd/metadata';
import { Config } from '../../storage/lvm/config';
import { scan } from '../../storage/lvm/scan';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { follows } from '../expressions/constraints';
import { isAnywhereIn, isValueIn } from '../expressions/traces';
import type { Behaviour } from '../format/model';
import { originOf, startOf } from '../worlds/start-of';
import type { Failure } from './failure';
import { unwatched } from './invariants';

const MESSAGES = {
  volume: (name: string): Translated => ({
    ko: `${name} 볼륨은 이 연습문제를 시작하기 전에 만든 것입니다. 새로 만들어야 합니다.`,
    en: `${name} was made before this exercise began. Make a new one.`,
  }),
  group: (name: string): Translated => ({
    ko: `${name} 볼륨 그룹은 이 연습문제를 시작하기 전에 만든 것입니다. 새로 만들어야 합니다.`,
    en: `The volume group ${name} was made before this exercise began. Make a new one.`,
  }),
  filesystem: (directory: string): Translated => ({
    ko: `${directory}에 마운트된 파일 시스템은 이 연습문제를 시작하기 전에 만든 것입니다. 다른 서비스가 쓰지 않는 볼륨에 새로 만들어야 합니다.`,
    en: `The file system on ${directory} was made before this exercise began. Make a new one, on a volume that no other service has.`,
  }),
  mirror: (name: string): Translated => ({
    ko: `${name} 미러는 이 연습문제를 시작하기 전에 만든 것입니다. 메타데이터부터 새로 만들어야 합니다.`,
    en: `The mirror ${name} was made before this exercise began. Make a new one, beginning with its metadata.`,
  }),
  address: (server: string, address: string, service: string): Translated => ({
    ko: `${server} 서버에 자기 가상 IP가 없습니다. ${address} 주소는 기존 서비스 ${service}의 것입니다.`,
    en: `${server} has no virtual IP of its own. ${address} belongs to the earlier service ${service}.`,
  }),
};

/** Something on a disk, in the place where a goal looks for it. */
interface Stored {
  readonly place: string;
  readonly uuid: string;
  readonly complaint: Translated;
}

type NotReused = NonNullable<Behaviour['notReused']>;

const runningIn = ({ machines }: World) => Object.values(machines).filter(({ power }) => power === 'running');

/** A target that isn't a member sees volumes on its disks that the cluster has never had. */
function nodesIn(world: World): Machine[] {
  const running = runningIn(world);
  const members = running.filter((machine) => exists(machine, COROSYNC_CONF));
  return members.length > 0 ? members : running;
}

function storedIn(world: World, { groups = [], directories = [] }: NotReused): Stored[] {
  return nodesIn(world).flatMap((machine) => {
    const host = { world, machine };
    const seen = groups.filter((name) => entryOf(lvmFacts(host).vgs, name));
    const found = seen.length > 0 ? scan(host, new Config(machine)).groups : [];

    const volumes = found
      .filter(({ vg }) => seen.includes(vg.name))
      .flatMap(({ vg: { name, uuid, lvs } }) => [
        { place: name, uuid, complaint: MESSAGES.group(name) },
        ...lvs.map((lv) => {
          const place = `${name}/${lv.name}`;
          return { place, uuid: lv.uuid, complaint: MESSAGES.volume(place) };
        }),
      ]);
    const filesystems = directories.flatMap((place) => {
      const uuid = volumeAt(machine, place)?.disk?.uuid;
      return uuid === undefined ? [] : { place, uuid, complaint: MESSAGES.filesystem(place) };
    });
    return [...volumes, ...filesystems];
  });
}

/** What was in the same place at the start is part of the task, such as a volume group that is to be extended. */
async function reusedStorage(check: NotReused, world: World, start: World): Promise<Translated | undefined> {
  const absentFrom = (earlier: World, things: readonly Stored[]) => {
    const given = things.length > 0 ? storedIn(earlier, check) : [];
    return things.filter(({ place, uuid }) => !given.some((each) => each.place === place && each.uuid === uuid));
  };
  const old = storedIn(world, check).filter(({ uuid }) => isAnywhereIn(start, uuid));
  const reused = absentFrom(start, old);
  if (reused.length === 0) return undefined;

  // A service may have been on its way to another node.
  const { world: settled } = await checkBaselineOf(unwatched(start));
  return absentFrom(settled, reused)[0]?.complaint;
}

/** Each mirror that is up, with the generations that its data has had. */
const mirrorsIn = (world: World) =>
  runningIn(world)
    .flatMap(({ drbd = {} }) => Object.values(drbd))
    .flatMap(({ name, disk }) => {
      const generations = disk ? [disk.meta.current, disk.meta.base?.uuid ?? [], disk.meta.history].flat() : [];
      return { name, generations: generations.filter((uuid) => uuid !== JUST_CREATED) };
    });

/** An old mirror may be up beside a new one. */
function reusedMirror(world: World, start: World): Translated | undefined {
  const given = mirrorsIn(start).map(({ name }) => name);
  const added = mirrorsIn(world).filter(({ name, generations }) => generations.length > 0 && !given.includes(name));
  const isOld = ({ generations }: (typeof added)[number]) => generations.some((uuid) => isValueIn(start, uuid));

  return added[0] && added.every(isOld) ? MESSAGES.mirror(added[0].name) : undefined;
}

const virtualIpsIn = (world: World) =>
  clustersOf(world).flatMap(({ cib }) => primitivesIn(cib).filter(({ address }) => address !== undefined));

/** The address of a service that has ended is free again. */
function borrowedAddress(selector: string, world: World, start: World): Translated | undefined {
  const present = virtualIpsIn(world);
  const earlier = virtualIpsIn(start).filter(({ id, address }) =>
    present.some((each) => each.id === id && each.address === address),
  );

  for (const { id } of findResources(world, selector)?.primitives ?? []) {
    if (findResources(start, id)) continue;

    const owners = present
      .filter((each) => follows(world, id, each.id) || follows(world, each.id, id))
      .map(({ address }) => earlier.find((each) => each.address === address));
    const [owner] = owners;
    if (owner?.address && !owners.includes(undefined))
      return MESSAGES.address(id, owner.address, owner.parents[0] ?? owner.id);
  }
  return undefined;
}

export async function reuseFailure(check: NotReused, world: World): Promise<Failure | null> {
  const start = await startOf(check.lab(), originOf(world));
  const reason =
    (await reusedStorage(check, world, start)) ??
    (check.mirror ? reusedMirror(world, start) : undefined) ??
    (check.addressOf === undefined ? undefined : borrowedAddress(check.addressOf, world, start));

  return reason ? { reason } : null;
}
