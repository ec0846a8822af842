/** Why a node may take over without the writes that its peer has confirmed. */
import { type Cause, onEach } from '../diagnosis/cause';
import { namesOf, ofType } from '../review/cib/configuration';
import type { Site } from '../review/machines/site';

const DRBD_FENCING =
  'common { net { protocol C; fencing resource-and-stonith; } handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; } }';

/** `prepare` is typed on every node. */
export const STALE_REPLICA = {
  ko: 'DRBD에 펜싱 정책과 프로토콜 C 중 하나라도 없으면, 쓰기를 놓친 복제본도 Pacemaker가 승격할 수 있습니다.',
  en: 'Unless DRBD has both a fencing policy and protocol C, Pacemaker can promote a replica that has missed writes.',
  prepare: `cp /etc/drbd.d/global_common.conf /root/ && echo '${DRBD_FENCING}' > /etc/drbd.d/global_common.conf && drbdadm adjust all`,
};

export function staleReplicas({ configuration, members }: Site): Cause[] {
  const volumes = members.flatMap(({ drbd = {} }) => Object.values(drbd));
  const isExposed = volumes.some(
    ({ options: { fencing = 'dont-care', protocol = 'C' } }) => fencing === 'dont-care' || protocol !== 'C',
  );
  if (!isExposed || ofType(configuration, 'drbd').length === 0) return [];
  const { ko, en, prepare } = STALE_REPLICA;
  return [{ kind: 'drbd-stale-replica', text: { ko, en }, commands: onEach(namesOf(members), prepare) }];
}
