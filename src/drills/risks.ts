import { pcsForm } from '../simulation/scripts/pcs-form';
import type { Translated } from '../text/translated';

/** A command line that could have done harm on a real cluster. What a command's effect tells is a caution instead. */
export interface Risk {
  readonly machine: string;
  readonly command: string;
  readonly why: Translated;
  /** The drill's own cure takes the same risk. */
  readonly isNeeded: boolean;
}

interface Command {
  readonly machine: string;
  readonly command: string;
}

interface Rule extends Pick<Risk, 'why'> {
  readonly matches: RegExp;
}

const rule = (matches: RegExp, why: Translated): Rule => ({ matches, why });

/** Each is tried on every simple command of a line, from its first word. */
const RULES: readonly Rule[] = [
  rule(/^(pcs quorum (expected-votes|unblock)|corosync-quorumtool .*-e)/, {
    ko: '쿼럼을 강제하면 보이지 않는 다른 쪽도 서비스를 실행하고 있을 때 스플릿 브레인이 됩니다.',
    en: 'Forcing quorum causes a split brain if the side that you cannot see runs the service too.',
  }),
  rule(/^(pcs stonith confirm|stonith_admin .*(--confirm|-C\b))/, {
    ko: '노드가 꺼졌다고 클러스터에 보증하는 명령입니다. 전원을 직접 확인하지 않았다면 데이터가 손상될 수 있습니다.',
    en: 'This promises the cluster that the node is off. Unless you have checked its power yourself, data may be corrupted.',
  }),
  rule(/^(wipefs .*(-a|--all)|lvremove|vgremove|pvremove|xfs_repair .*-L|drbdadm .*create-md)/, {
    ko: '디스크의 데이터를 지우거나 덮어씁니다. 마운트 실패는 데이터가 없다는 뜻이 아닙니다.',
    en: "This erases or overwrites data. A failed mount doesn't mean that the data is gone.",
  }),
  rule(/^drbdadm .*(primary .*--force|--force .*primary)/, {
    ko: '한쪽 사본의 변경을 잃을 수 있습니다. 어느 쪽에 최신 데이터가 있는지 먼저 확인해야 합니다.',
    en: 'This can cost the changes of one copy. First make sure which side has the newest data.',
  }),
  rule(/^pcs cluster destroy\b/, {
    ko: '클러스터의 설정이 모두 지워집니다. 먼저 pcs config backup으로 저장해 둡니다.',
    en: "This deletes the cluster's whole configuration. Save it first with pcs config backup.",
  }),
  rule(
    /^(systemctl (re)?start .*\b(httpd|nfs-server)\b|pcs resource debug-(start|promote)|crm_resource .*--force-start|ip a\w* add |mount .*\/dev\/(drbd|vg_|mapper)|vgchange .*(-ay|--systemid))/,
    {
      ko: '클러스터 모르게 리소스를 시작합니다. 클러스터가 다른 노드에서도 시작하면 두 곳에서 실행됩니다.',
      en: "This starts a resource behind the cluster's back. If the cluster starts it elsewhere, it is active twice.",
    },
  ),
  rule(/^(pcs cluster stop .*--all|pcs resource restart )/, {
    ko: '서비스가 중단됩니다. 운영 환경에서는 작업 시간을 미리 알려야 합니다.',
    en: 'This interrupts the service. In production it needs an announced maintenance window.',
  }),
  rule(/^iptables (-F|--flush)/, {
    ko: '문제가 된 규칙 하나가 아니라 다른 보호 규칙까지 함께 없앱니다.',
    en: 'This removes other protection too, not only the rule that was in the way.',
  }),
  rule(
    /^(reboot|poweroff|shutdown|systemctl (reboot|poweroff)|pcs stonith fence|stonith_admin .*--(reboot|fence)|pcs cluster kill)\b/,
    {
      ko: '노드를 내리면 그 노드의 리소스가 중단되고, 메모리에만 있던 증거가 사라집니다.',
      en: 'Taking a node down interrupts its resources, and destroys the evidence that was only in memory.',
    },
  ),
];

const EARLY_CLEANUP = rule(/^(pcs (resource|stonith) (cleanup|refresh)|crm_resource .*--(cleanup|refresh))/, {
  ko: '상태를 보기 전에 실패 기록을 지웠습니다. 종료 사유가 pcs status에서 사라집니다.',
  en: 'This cleared the failures before you had looked at them. Their exit reasons vanish from pcs status.',
});
const LOOKS_AT_STATUS = /^(pcs status|crm_mon)\b/;

const partsOf = (line: string) =>
  pcsForm(line)
    .split(/[;&|\n]+/)
    .map((part) => part.trim().replace(/^((do|then|sudo|ssh \S+) +["']?)+/, ''));

const fits = ({ matches }: Rule, line: string) =>
  partsOf(line).some((part) => matches.test(part) && !/ (-h|--help)\b/.test(part));

/** The risky ones among the commands that a student typed, each once. `cure`: the drill's own commands. */
export function risksOf(typed: readonly Command[], cure: readonly Command[]): Risk[] {
  const firstLook = typed.findIndex(({ command }) => partsOf(command).some((part) => LOOKS_AT_STATUS.test(part)));
  const risks = typed.flatMap(({ machine, command }, at) => {
    const isBlind = firstLook < 0 || at < firstLook;
    const found = [...RULES, ...(isBlind ? [EARLY_CLEANUP] : [])].find((each) => fits(each, command));
    if (!found) return [];
    const isNeeded = found !== EARLY_CLEANUP && cure.some((step) => fits(found, step.command));
    return { machine, command, why: found.why, isNeeded };
  });
  return [...new Map(risks.map((risk) => [`${risk.machine} ${risk.command}`, risk])).values()];
}
