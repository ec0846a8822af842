/** Rules about the DRBD resources that the cluster manages. */
import { cloneOf } from '../../../pacemaker/scheduler/model/tree';
import { replicationCauses } from '../../diagnosis/drbd-replication';
import { ofType, parameterOf } from '../cib/configuration';
import { bySubject, listed, type Rule } from '../rule';
import type { Site } from './site';

const SOURCE = 'ocf_linbit_drbd(7), Description';

/** Each resource with its volumes in the members' kernels. */
const replicasOf = ({ configuration, members }: Site) =>
  ofType(configuration, 'drbd').map((primitive) => {
    const name = parameterOf(configuration, primitive, 'drbd_resource');
    const sides = members.flatMap((machine) =>
      Object.values(machine.drbd ?? {})
        .filter((volume) => volume.name === name)
        .map((volume) => ({ subject: primitive.baseId, primitive, machine, volume })),
    );
    return { primitive, name, sides };
  });

export const REPLICATION_RULES = {
  'drbd-unprotected': {
    reason: {
      ko: '복제 연결이 끊기면 양쪽이 각자 쓰기를 계속해, 한쪽의 데이터를 버려야 합니다.',
      en: "When the replication link fails, both sides go on writing, and one side's data must be discarded.",
    },
    source: SOURCE,
    cure: {
      ko: 'DRBD의 `quorum`을 사용하거나, Pacemaker의 펜싱과 함께 `fencing resource-and-stonith`를 설정합니다.',
      en: "Use DRBD's `quorum`, or `fencing resource-and-stonith` together with Pacemaker's fencing.",
    },
    check: (site) =>
      replicasOf(site).flatMap(({ primitive, name, sides }) => {
        // Pacemaker's fencing keeps a single primary single. Two primaries diverge as soon as only DRBD's link fails.
        const isDual = (cloneOf(primitive)?.promotedMax ?? 1) > 1;
        if (site.configuration.cluster.options.stonithEnabled && !isDual) return [];
        const bare = sides.filter(
          ({ volume: { options } }) =>
            (options.fencing ?? 'dont-care') === 'dont-care' && (options.quorum ?? 'off') === 'off',
        );
        const setting = isDual ? 'promoted-max=2' : 'stonith-enabled=false';
        return bySubject(bare, () => ({
          ko: `${setting} 설정이 있는데 DRBD 리소스 ${name}에 펜싱 정책도 쿼럼도 없습니다.`,
          en: `The DRBD resource ${name} has neither a fencing policy nor quorum, and the cluster has ${setting}.`,
        }));
      }),
  },
  'drbd-disconnected': {
    reason: {
      ko: '복제가 멈춘 동안에는 페일오버가 불가능하거나 오래된 데이터로 서비스합니다.',
      en: 'While nothing is replicated, a failover is impossible or serves old data.',
    },
    source: 'Clusters from Scratch, Replicate Storage Using DRBD: Initialize DRBD',
    cure: {
      ko: '`drbdadm status` 명령으로 확인하고 다시 연결합니다. 스플릿 브레인이면 한쪽에서 `--discard-my-data`를 사용합니다.',
      en: 'Check `drbdadm status` and reconnect. After a split brain, one side needs `--discard-my-data`.',
    },
    check: (site) =>
      replicasOf(site).flatMap(({ name, sides }) => {
        const apart = sides.filter(({ volume }) => [volume, ...(volume.others ?? [])].some(({ peer }) => !peer));
        // A peer that isn't up at all is a stopped instance, whose cause lies elsewhere.
        if (apart.length < 2) return [];
        const [why] = apart.flatMap(({ machine }) => replicationCauses(site.world, machine));
        return bySubject(apart, ({ machines }) => ({
          ko: `${listed(machines)}에서 DRBD 리소스 ${name}의 연결이 끊겨 있습니다. ${why?.text.ko ?? ''}`.trim(),
          en: `The DRBD resource ${name} is disconnected on ${listed(machines)}. ${why?.text.en ?? ''}`.trim(),
        }));
      }),
  },
} satisfies Record<string, Rule<Site>>;
