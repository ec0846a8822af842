/** What a scenario left in the CIB that keeps a service away, and what put it there. */
import { peekInode, readFileIfThere } from '../../machine/files';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Machine } from '../../world/machine';
import { walk } from '../../xml/walk';
import { type Cause, on } from '../diagnosis/cause';
import { clustersOf } from '../facts/clusters';
import { siteOf } from '../review/machines/site';
import type { Run } from '../stress/symptoms';
import { machinesOf } from '../stress/topology';
import { misnamedNodes } from './replicas';

const DRBD_BAN = 'drbd-fence-by-handler-';
const ADD_HANDLER = String.raw`s|\bfence-peer\s|unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; &|`;

/** DRBD's `fence-peer` handler bans the peer, and only a second handler lifts that ban. */
export function leftovers({ world, observer: { baseline } }: Run): Cause[] {
  const ban = clustersOf(world)
    .flatMap(({ cib }) => [...walk(cib)])
    .find(({ name, attributes }) => name === 'rsc_location' && attributes.id?.startsWith(DRBD_BAN));
  if (!ban) return [];

  const misnamed = clustersOf(baseline.world).flatMap((cluster) => misnamedNodes(siteOf(baseline.world, cluster)));
  if (misnamed.length > 0) return misnamed;

  const commands = machinesOf(baseline.topology, baseline.world).flatMap((machine) =>
    filesWithoutUnfencing(machine).map((path) =>
      on(machine, `sed -i '${ADD_HANDLER}' ${quoteIfNeeded(path)} && drbdadm adjust all`),
    ),
  );
  if (commands.length === 0) return [];

  const { id, rsc: resource } = ban.attributes;
  const text = {
    ko: `DRBD의 fence-peer 핸들러가 제약 조건(${id})을 추가하지만, 재동기화 후에 이를 지울 unfence-peer 핸들러가 없습니다.`,
    en: `DRBD's fence-peer handler adds the constraint ${id}, and no unfence-peer handler removes it after the resync.`,
  };
  return [{ kind: 'drbd-no-unfence', resource, text, commands }];
}

/** The files that set `fence-peer`, if no file sets a handler that undoes it. */
function filesWithoutUnfencing(machine: Machine): string[] {
  const directory = peekInode(machine, '/etc/drbd.d');
  const names = directory?.kind === 'directory' ? Object.keys(directory.entries) : [];
  const paths = ['/etc/drbd.conf', ...names.map((name) => `/etc/drbd.d/${name}`)];
  const filesWith = (setting: RegExp) =>
    paths.filter((path) => setting.test((readFileIfThere(machine, path) ?? '').replace(/#.*/g, '')));

  return filesWith(/unfence-peer/).length > 0 ? [] : filesWith(/\bfence-peer\s/);
}
