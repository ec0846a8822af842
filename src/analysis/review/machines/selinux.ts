import { profileOf } from '../../../machine/distribution/profile';
import { configuredMode, modeOf, permissiveTypes } from '../../../machine/selinux/mode';
import type { Machine } from '../../../world/machine';
import { onEach } from '../../diagnosis/cause';
import { aboutNodes, type Rule } from '../rule';
import type { Site } from './site';

export const isLaxAfterReboot = (machine: Machine): boolean =>
  configuredMode(machine) !== 'enforcing' || permissiveTypes(machine).length > 0;

const isLax = (machine: Machine) => modeOf(machine) !== 'enforcing' || isLaxAfterReboot(machine);

export const SELINUX_RULES = {
  'selinux-not-enforcing': {
    reason: {
      ko: '그 노드에서는 잘못된 레이블이 드러나지 않다가, enforcing 모드인 노드로 페일오버하면 서비스가 실패합니다. 서버도 보호받지 못합니다.',
      en: 'A wrong label goes unnoticed there, and breaks the service on a node that enforces. The servers also lose their protection.',
    },
    source: 'selinux(8), SELINUX in /etc/selinux/config',
    cure: {
      ko: '`restorecon` 명령으로 레이블을 고친 뒤 `setenforce 1`을 실행하고, `SELINUX=enforcing`으로 설정하고, permissive 도메인을 삭제합니다.',
      en: 'Correct the labels with `restorecon`. Then run `setenforce 1`, set `SELINUX=enforcing` and delete permissive domains.',
    },
    fix: ({ machines }) =>
      onEach(machines, "setenforce 1 && sed -i 's/^SELINUX=.*/SELINUX=enforcing/' /etc/selinux/config"),
    check({ world, members }: Pick<Site, 'world' | 'members'>) {
      // Work from before labels were enforced is reviewed as it was then.
      const lax = world.enforcesLabels ? members.filter((each) => profileOf(each).selinux && isLax(each)) : [];
      return aboutNodes(lax, (names) => ({
        ko: `${names}에서 SELinux가 지금 또는 재부팅 뒤에 정책을 완전히 강제하지 않습니다.`,
        en: `SELinux doesn't enforce all of its policy on ${names}, now or after a reboot.`,
      }));
    },
  },
} satisfies Record<string, Rule<Site>>;
