import { entryOf } from '../../kernel/records';
import { hypervisorOf } from '../../machine/domain';
import { configuredName } from '../../servers/iscsid/settings';
import { lioOf } from '../../servers/lio/state';
import { joined, type Translated } from '../../text/translated';
import type { Stop } from '../../world/refusal';
import type { World } from '../../world/world';
import type { Command } from '../diagnosis/cause';
import { nearName, withNearName } from '../diagnosis/near-names';
import { ACCESS } from './access-messages';
import { DISK_FENCING } from './disk-fencing-messages';
import { NETWORK } from './network-messages';
import { POWER } from './power-messages';
import { STORAGE } from './storage-messages';
import type { Wordings } from './wording';

const WORDINGS: Wordings = { ...NETWORK, ...ACCESS, ...STORAGE, ...POWER, ...DISK_FENCING };

/** Why an attempt from a machine stopped, and the command that shows it. */
export function describeStop(world: World, from: string, stop: Stop): { text: Translated; look: Command } {
  const { look, lookOn, ...text } = WORDINGS[stop.reason](stop);
  const place = lookOn === 'hypervisor' ? hypervisorOf(world) : entryOf(world.machines, lookOn ? from : stop.machine);
  return {
    text: stop.reason === 'acl.missing' ? withNameAdvice(text, world, from, stop) : text,
    look: { machine: place?.name ?? from, text: look },
  };
}

/** Two slips are hard to see: a daemon that still has its old name, and one wrong letter in a long name. */
function withNameAdvice(text: Translated, { machines }: World, from: string, stop: Stop): Translated {
  const client = entryOf(machines, from);
  const server = entryOf(machines, stop.machine);
  if (!client || !server) return text;

  const written = configuredName(client).toLowerCase();
  if (written && written !== stop.subject && client.iscsi?.daemon?.name.toLowerCase() === stop.subject)
    return joined(text, {
      ko: `initiatorname.iscsi 파일의 이름은 ${written}이지만, iscsid는 이 파일을 시작할 때만 읽습니다.`,
      en: `initiatorname.iscsi says ${written}, but iscsid reads that file only when it starts.`,
    });

  // Another node's name differs by one digit too, but was not meant.
  const taken = Object.values(machines).map((machine) => configuredName(machine).toLowerCase());
  const groups = lioOf(server).targets.find(({ wwn }) => wwn === stop.detail)?.groups ?? [];
  const unused = groups.flatMap(({ acls }) => acls.map(({ wwn }) => wwn)).filter((name) => !taken.includes(name));
  return withNearName(text, nearName(stop.subject, unused));
}
