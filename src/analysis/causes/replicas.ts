/** Why a node may take over without the writes that its peer has confirmed. */
import { filesBelow } from '../../machine/file-tree';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { isDrbd9 } from '../../storage/drbd/states';
import { joined } from '../../text/translated';
import type { Machine } from '../../world/machine';
import { type Cause, type Command, on, onEach } from '../diagnosis/cause';
import { namesOf, ofType } from '../review/cib/configuration';
import type { Site } from '../review/machines/site';

const FENCING_IN_9 =
  'common { net { protocol C; fencing resource-and-stonith; } handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; } }';

const FENCING_IN_8 =
  'common { net { protocol C; } disk { fencing resource-and-stonith; } handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.sh"; } }';

const applying = (settings: string) =>
  `cp /etc/drbd.d/global_common.conf /root/ && echo '${settings}' > /etc/drbd.d/global_common.conf && drbdadm adjust all`;

export const STALE_REPLICA = {
  ko: 'DRBD에 펜싱 정책과 프로토콜 C 중 하나라도 없으면, 쓰기를 놓친 사본도 Pacemaker가 승격할 수 있습니다.',
  en: 'Unless DRBD has both a fencing policy and protocol C, Pacemaker can promote a replica that has missed writes.',
};

/** The command for every node. DRBD's versions have the policy in different sections. */
export const fencingCommand = (members: readonly Machine[]): string =>
  applying(members.every(isDrbd9) ? FENCING_IN_9 : FENCING_IN_8);

const OTHER_NAMES = {
  ko: 'DRBD의 fence-peer 핸들러는 호스트 이름(uname -n)이 같은 노드에만 승격을 허용합니다. 이 클러스터는 노드 이름이 호스트 이름과 달라서, 핸들러가 모든 노드의 승격을 막습니다.',
  en: "DRBD's fence-peer handler allows promotion only on the node that has its host's name (uname -n). This cluster's nodes have other names, so the handler bars them all.",
};

const SAME_NAMES = {
  ko: '노드 이름과 호스트 이름을 일치시킨 뒤에 핸들러를 사용합니다.',
  en: 'Give the nodes and their hosts the same names before you use the handler.',
};

const EARLY_CONFIRMATION = {
  ko: 'DRBD가 프로토콜 C를 사용하지 않아, 상대 디스크에 기록되기 전에 쓰기를 완료합니다.',
  en: "DRBD doesn't use protocol C, so it confirms a write before the peer's disk has it.",
};

/** DRBD's handlers for Pacemaker work only then. */
export const isNamedLikeHosts = ({ configuration, members }: Site): boolean =>
  members.every(({ hostname }) => configuration.members.some(({ name }) => name === hostname));

const hasFenceHandler = ({ drbd = {} }: Machine): boolean =>
  Object.values(drbd).some(({ options }) => options['fence-peer']?.includes('crm-fence-peer'));

export function misnamedNodes(site: Site): Cause[] {
  if (isNamedLikeHosts(site) || !site.members.some(hasFenceHandler)) return [];

  return [{ kind: 'drbd-node-names', text: OTHER_NAMES, cure: SAME_NAMES }];
}

/** A resource's own `protocol` overrides the common one, so it is changed where it is written. */
function toProtocolC(machine: Machine): Command[] {
  const paths = ['/etc/drbd.conf', '/etc/drbd.d'].flatMap((top) =>
    [...filesBelow(machine, top, () => false)].flatMap(([path, { content }]) =>
      /^[^#\n]*\bprotocol\s+[AB]\b/m.test(content) ? quoteIfNeeded(top + path) : [],
    ),
  );
  const command = String.raw`sed -Ei 's/protocol\s+[AB]/protocol C/' ${paths.join(' ')} && drbdadm adjust all`;
  return paths.length > 0 ? [on(machine, command)] : [];
}

export function staleReplicas(site: Site): Cause[] {
  const { configuration, members } = site;
  const volumes = members.flatMap(({ drbd = {} }) => Object.values(drbd));
  const isExposed = volumes.some(
    ({ options: { fencing = 'dont-care', protocol = 'C' } }) => fencing === 'dont-care' || protocol !== 'C',
  );
  if (!isExposed || ofType(configuration, 'drbd').length === 0) return [];
  const { ko, en } = STALE_REPLICA;
  const edits = members.flatMap(toProtocolC);
  const hasPolicy = volumes.every(({ options: { fencing = 'dont-care' } }) => fencing !== 'dont-care');
  if (hasPolicy && edits.length > 0) return [{ kind: 'drbd-stale-replica', text: EARLY_CONFIRMATION, commands: edits }];

  if (!isNamedLikeHosts(site))
    return [{ kind: 'drbd-stale-replica', text: joined({ ko, en }, OTHER_NAMES), cure: SAME_NAMES }];

  return [
    {
      kind: 'drbd-stale-replica',
      text: { ko, en },
      commands: [...edits, ...onEach(namesOf(members), fencingCommand(members))],
    },
  ];
}
