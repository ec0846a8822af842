/** Rules about guests that the cluster runs. */
import { domainNameIn, VIRTUAL_DOMAIN } from '../../../agents/facts/virtual-domain';
import { entryOf } from '../../../kernel/records';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import { onEach } from '../../diagnosis/cause';
import { ofType, parameterOf } from '../cib/configuration';
import { bySubject, listed, type Rule } from '../rule';
import type { Site } from './site';

export const GUEST_RULES = {
  'guest-autostart': {
    reason: {
      ko: '노드가 부팅하면 libvirt가 같은 디스크로 게스트를 하나 더 시작하여 파일 시스템을 손상시킬 수 있습니다.',
      en: 'At boot, libvirt starts a second copy of the guest on the same disk, which can destroy its file system.',
    },
    source: 'RHEL 9, Configuring and managing high availability clusters: Configuring a virtual domain as a resource',
    cure: {
      ko: '모든 노드에서 `virsh autostart --disable` 명령을 실행합니다.',
      en: 'Run `virsh autostart --disable` for the guest on every node.',
    },
    fix: ({ subject, machines }) => onEach(machines, `virsh autostart --disable ${quoteIfNeeded(subject)}`),
    check({ configuration, members }) {
      const sightings = ofType(configuration, VIRTUAL_DOMAIN).flatMap((primitive) => {
        const config = parameterOf(configuration, primitive, 'config');
        const [subject = ''] = members.flatMap((machine) => domainNameIn(machine, config) ?? []);
        return members
          .filter(({ libvirt }) => entryOf(libvirt?.domains, subject)?.autostart)
          .map((machine) => ({ subject, primitive, machine }));
      });
      return bySubject(sightings, ({ subject: guest, resources, machines }) => ({
        ko: `클러스터가 ${listed(resources)} 리소스로 관리하는 ${guest} 게스트가 ${listed(machines)}에서 부팅할 때 자동으로 시작됩니다.`,
        en: `The guest ${guest} starts at boot on ${listed(machines)}, although the cluster manages it as ${listed(resources)}.`,
      }));
    },
  },
} satisfies Record<string, Rule<Site>>;
