/** Protections whose removal makes no trial fail. */
import { lacksFirewall } from '../../../analysis/facts/units';
import { SELINUX_RULES } from '../../../analysis/review/machines/selinux';
import { withLabelEnforcement } from '../../../kernel/label-enforcement';
import type { World } from '../../../world/world';
import { runProbe } from '../checks';
import { imitations } from './imitations';
import { openAccess } from './open-access';
import type { Weakness } from './weakness';

const runningMachines = ({ machines }: World) => Object.values(machines).filter(({ power }) => power === 'running');

const stoppedFirewalls = (world: World): Weakness[] =>
  Object.values(world.machines)
    .filter(lacksFirewall)
    .map(({ name }) => ({
      id: 'firewall-off',
      machines: [name],
      text: {
        ko: `${name}의 방화벽이 꺼져 있거나, 재부팅하면 꺼집니다.`,
        en: `The firewall of ${name} is off, or will be after a reboot.`,
      },
      advice: {
        ko: '`systemctl enable --now firewalld`를 실행하고 필요한 포트만 엽니다.',
        en: 'Run `systemctl enable --now firewalld`, and open only the ports that are needed.',
      },
      commands: [{ machine: name, text: 'systemctl enable --now firewalld' }],
    }));

/** The review leaves out machines that aren't cluster nodes, and labs in which labels deny nothing. */
function laxSelinux(world: World): Weakness[] {
  const id = 'selinux-not-enforcing';
  const { check, cure } = SELINUX_RULES[id];
  const site = { world: withLabelEnforcement(world, true), members: runningMachines(world) };
  return check(site).map(({ machines, ...text }) => ({ id, machines, text, advice: cure }));
}

async function asynchronousMirrors(world: World): Promise<Weakness[]> {
  const found: Weakness[] = [];
  for (const { name, drbd = {} } of runningMachines(world)) {
    const protocols = Object.values(drbd).map(({ options }) => options.protocol ?? 'C');
    if (protocols.length === 0) continue;
    const saved = await runProbe({ machine: name, run: 'drbdadm dump all' }, world);
    if (protocols.every((each) => each === 'C') && !/\bprotocol\s+[AB];/.test(saved?.stdout ?? '')) continue;
    found.push({
      id: 'asynchronous-replication',
      machines: [name],
      text: {
        ko: `${name}의 DRBD가 상대 디스크에 기록되기 전에 쓰기를 완료하도록 설정되어 있습니다.`,
        en: `DRBD on ${name} is set to confirm writes before they reach the peer's disk.`,
      },
      advice: {
        ko: '페일오버할 때 그 쓰기를 잃을 수 있습니다. `protocol C`로 설정하고 `drbdadm adjust all`을 실행합니다.',
        en: 'A failover can lose them. Set `protocol C`, and run `drbdadm adjust all`.',
      },
    });
  }
  return found;
}

export async function missingSafeguards(world: World): Promise<Weakness[]> {
  return [
    ...stoppedFirewalls(world),
    ...laxSelinux(world),
    ...openAccess(world),
    ...imitations(world),
    ...(await asynchronousMirrors(world)),
  ];
}
