/** A condition about a volume group also fails if the group exists and one machine's LVM doesn't see it. */

import { lvmFacts } from '../../analysis/facts/lvm';
import { servedGroups } from '../../analysis/facts/served-groups';
import { addressClashes } from '../../analysis/judge/address-clashes';
import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import { Config, ConfigError } from '../../storage/lvm/config';
import type { Host } from '../../storage/lvm/metadata';
import { scan, UNLISTED } from '../../storage/lvm/scan';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { groupsAskedBy } from '../expressions/asked-groups';

function causeOf(host: Host, group: string): Translated[] {
  const { name } = host.machine;
  const unlisted = recover(ConfigError, [], () => scan(host, new Config(host.machine)).devices).find(
    ({ label, excluded }) => label?.vg?.name === group && excluded === UNLISTED,
  );
  if (unlisted)
    return [
      {
        ko: `${name}의 LVM 장치 파일에 ${unlisted.path} 장치가 없습니다.`,
        en: `${unlisted.path} is not in the LVM devices file of ${name}.`,
      },
    ];

  // The nodes lose their disks when a virtual IP takes the target's address.
  return addressClashes(host.world).flatMap(({ owner, text }) => (owner ? text : []));
}

/** The true reason, in place of an author's that takes the group for missing. */
export function unseenGroupReason(expression: string, world: World): Translated | null {
  for (const { machine: name, group } of groupsAskedBy(expression)) {
    const machine = entryOf(world.machines, name);
    if (machine?.power !== 'running' || entryOf(lvmFacts({ world, machine }).vgs, group)) continue;
    if (!Object.values(world.machines).some((target) => servedGroups(world, target).includes(group))) continue;

    const unseen = {
      ko: `${group} 볼륨 그룹은 공유 디스크에 있지만 ${name}의 LVM에는 보이지 않습니다.`,
      en: `${group} is on the shared disk, but LVM on ${name} doesn't see it.`,
    };
    return joined(unseen, ...causeOf({ world, machine }, group));
  }
  return null;
}
