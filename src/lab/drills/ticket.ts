import type { Translated } from '../format/schema';
import { BASES } from './bases';
import { type Drill, symptomOf } from './drill';
import type { Site } from './site';
import { fill } from './steps';

/** The time of day as the machines show it, in UTC. */
const clockTime = (unixSeconds: number): string => new Date(unixSeconds * 1000).toISOString().slice(11, 16);

/** The ticket's subject. It tells the symptom and never the cause. */
export function subjectOf(drill: Drill, { service: { ko, en }, incidentAt }: Site): Translated {
  const time = clockTime(incidentAt);
  return {
    down: { ko: `${ko}이 ${time}부터 응답하지 않습니다`, en: `The ${en} has been down since ${time}` },
    degraded: {
      ko: `${ko} 클러스터가 ${time}부터 정상이 아닙니다`,
      en: `The ${en}'s cluster has been degraded since ${time}`,
    },
    restart: { ko: `${time}에 ${ko}의 노드가 재시작되었습니다`, en: `A node of the ${en} restarted at ${time}` },
    duplicate: {
      ko: `${time}에 ${ko}의 주소가 충돌했습니다`,
      en: `Two machines claimed the ${en}'s address at ${time}`,
    },
    none: { ko: `${ko}이 다음 장애를 견딜 수 있습니까?`, en: `Will the ${en} survive the next failure?` },
  }[symptomOf(drill)];
}

const REQUESTS = {
  down: {
    ko: '사용자가 서비스를 이용하지 못하고 있습니다. 원인을 찾아 서비스를 복구하고, 같은 일이 다시 생기지 않게 합니다.',
    en: "Users can't use the service. Find the cause, bring the service back, and make sure that it doesn't happen again.",
  },
  degraded: {
    ko: '서비스는 응답하지만 모니터링이 클러스터에 경고를 보내고 있습니다. 원인을 찾아 클러스터를 정상으로 되돌립니다.',
    en: 'The service answers, but monitoring warns about the cluster. Find the cause, and bring the cluster back to full strength.',
  },
  restart: {
    ko: '재시작을 요청한 사람은 없습니다. 지금은 서비스가 정상입니다. 원인을 찾아 같은 일이 다시 생기지 않게 합니다.',
    en: "Nobody asked for the restart. The service works now. Find the cause, and make sure that it doesn't happen again.",
  },
  duplicate: {
    ko: '네트워크 팀이 가상 IP를 두 머신에서 동시에 보았습니다. 지금은 서비스가 정상입니다. 원인을 찾아 같은 일이 다시 생기지 않게 합니다.',
    en: "The network team saw the virtual IP on two machines at once. The service works now. Find the cause, and make sure that it doesn't happen again.",
  },
  none: {
    ko: '지금은 서비스가 정상입니다. 하지만 최근 변경 작업 뒤에 페일오버를 시험한 사람이 없습니다. 다음 장애 때 문제가 될 곳을 찾아 고칩니다.',
    en: 'The service works, but nobody has tested a failover since the last changes. Find and fix what would go wrong in the next failure.',
  },
};

/** The lab's text in Markdown. */
export function ticketOf(drill: Drill, site: Site): Translated {
  const { summary, protocol } = BASES[drill.base];
  const [subject, request] = [subjectOf(drill, site), REQUESTS[symptomOf(drill)]];
  const nodes = site.nodes.toSorted().join(', ');
  const test =
    protocol === 'http'
      ? 'curl -m 5 http://{{address}}/records.txt'
      : 'mount -o soft,retry=0 {{address}}:/ /mnt && cat /mnt/records.txt && touch /mnt/test; umount /mnt';
  const ko = `# ${subject.ko}

${request.ko}

## 시스템

${summary.ko}

| 항목 | 내용 |
|---|---|
| 노드 | ${nodes} |
| 클러스터 네트워크 | {{heartbeat}}.0/24 (eth1) |
| 서비스 주소 | {{address}} (eth2) |
| 펜싱 | 하이퍼바이저 192.168.122.1 (eth0). 계정은 {{client}}의 \`/root/passwords\`에 있습니다. |
| 암호 | 노드의 root와 hacluster 모두 \`centos\` |

사용자가 보는 상태는 {{client}}에서 확인합니다.

\`\`\`
${test}
\`\`\`

## 완료 조건

원인은 하나가 아닐 수도 있습니다. 어느 노드든 서비스를 넘겨받을 수 있어야 하고, 재부팅한 노드는 스스로 합류해야 합니다. 시험은 클러스터의 복사본에 장애를 일으켜 수리 결과를 확인합니다. 펜싱을 끄거나, 쿼럼을 무시하거나, 서비스를 클러스터 밖에서 실행하거나, 데이터를 잃으면 통과하지 못합니다.
`;
  const en = `# ${subject.en}

${request.en}

## The system

${summary.en}

| item | details |
|---|---|
| Nodes | ${nodes} |
| Cluster network | {{heartbeat}}.0/24 (eth1) |
| Service address | {{address}} (eth2) |
| Fencing | the hypervisor, 192.168.122.1 (eth0). Its account is in \`/root/passwords\` on {{client}} |
| Passwords | \`centos\` for root and hacluster on the nodes |

To see what users see, type on {{client}}:

\`\`\`
${test}
\`\`\`

## When you are done

There may be more than one cause. Every node must be able to take over, and must rejoin by itself after a reboot. The exam tests your repair by breaking copies of the cluster. You can't pass by disabling fencing, ignoring quorum, running the service outside the cluster or losing its data.
`;
  return { ko: fill(ko, site), en: fill(en, site) };
}
