/** The hint for the trial `weaknesses`, which every lab has without its author's doing. */
import { crmAdvice } from '../analysis/crm-advice';
import { type Command, nativeIn, usesCrm } from '../analysis/diagnosis/cause';
import { reviewCluster } from '../analysis/review';
import type { Lab, Trial } from '../lab/format/model';
import type { WeaknessId } from '../lab/format/weakness-ids';
import { tried } from '../lab/grading/advice';
import { grade } from '../lab/grading/goals';
import { succeeds } from '../lab/grading/hint-command';
import { firstWeaknesses } from '../lab/grading/weaknesses';
import { missingSafeguards } from '../lab/grading/weaknesses/safeguards';
import type { Weakness } from '../lab/grading/weaknesses/weakness';
import { respell } from '../programs/cluster/pcs/profile/respell';
import type { Translated } from '../text/translated';
import type { World } from '../world/world';
import type { Inquiry } from './inquiry';

/** For the weaknesses that only a trial shows, and that bring no advice of their own. */
const SHARED: Partial<Record<WeaknessId, Translated>> = {
  'cluster-stopped': { ko: '모든 노드에서 클러스터를 시작합니다.', en: 'Start the cluster on every node.' },
  'fence-race': {
    ko: '살아남아야 할 노드의 펜싱만 `pcmk_delay_base`로 지연합니다.',
    en: 'Use `pcmk_delay_base` to delay the fencing of only the node that should survive.',
  },
  'not-fenceable': {
    ko: '노드마다 로그인에 성공하고 그 노드의 머신만 끄는 펜스 장치가 필요합니다.',
    en: "Each node needs a fence device that can log in, and that switches only this node's machine.",
  },
  'unprotected-dependency': {
    ko: '리소스는 자신이 사용하는 리소스보다 나중에, 같은 노드에서 시작되어야 합니다.',
    en: 'A resource must start after what it uses, and on the same node.',
  },
  'takeover-forbidden': {
    ko: '서비스를 그 노드에 두지 못하게 하는 제약 조건이나 대기 상태를 찾습니다.',
    en: 'Look for a constraint or a standby that keeps the service off that node.',
  },
  'takeover-fails': {
    ko: '그 노드의 패키지, 파일, 방화벽을 지금 서비스 중인 노드와 비교합니다.',
    en: "Compare that node's packages, files and firewall with those of the node that serves now.",
  },
  'lost-writes': {
    ko: '서비스의 데이터는 공유되거나 복제되는 스토리지에 있어야 합니다.',
    en: "The service's data must be on shared or replicated storage.",
  },
  'timed-outage': {
    ko: '날짜나 시각에 따라 달라지는 규칙을 확인합니다.',
    en: 'Check the rules that depend on the date or time.',
  },
};

async function isLeft({ id, key, machines = [] }: Weakness, world: World): Promise<boolean> {
  if (reviewCluster(world).findings.some((finding) => finding.key === key)) return true;
  return (await missingSafeguards(world)).some((each) => each.id === id && each.machines?.[0] === machines[0]);
}

/** Empty unless the commands succeed in a copy, end the weaknesses, and keep the met goals met. */
async function provenFix(lab: Lab, world: World, weaknesses: readonly Weakness[]): Promise<Command[]> {
  const commands: Command[] = [];
  let after: World | null = world;
  for (const { machine, text } of weaknesses.flatMap((each) => each.commands ?? [])) {
    const command = nativeIn(world, { machine, text: await respell(text, world.tools) });
    // Where crm has no equivalent, the command would install pcs. The advice in words is better.
    if (usesCrm(world, machine) && /\bpcs\b/.test(command.text)) return [];

    after = (await succeeds(after, command)) ? await tried(lab, after, command) : null;
    if (!after) return [];
    commands.push(command);
  }
  if (commands.length === 0) return [];
  for (const weakness of weaknesses) if (await isLeft(weakness, after)) return [];

  const [before, verdicts] = [await grade(lab, world), await grade(lab, after)];
  return before.every(({ verdict }, at) => verdict !== 'met' || verdicts[at]?.verdict === 'met') ? commands : [];
}

/** It is about the weakness that the card names, on every machine that has it. */
export async function weaknessHint(
  trial: NonNullable<Trial['weaknesses']>,
  { work: { lab }, graded }: Inquiry,
  world: World,
): Promise<{ text: Translated; commands: Command[] } | undefined> {
  const found = await firstWeaknesses(graded)(trial);
  const [weakness] = found;
  const advice = weakness && (weakness.advice ?? SHARED[weakness.id]);
  if (!weakness || !advice) return undefined;

  const text = lab.machines.some((machine) => usesCrm(world, machine)) ? crmAdvice(advice) : advice;
  const alike = found.filter(({ id, advice }) => id === weakness.id && advice?.en === weakness.advice?.en);
  const forAll = alike.length > 1 ? await provenFix(lab, world, alike) : [];
  return { text, commands: forAll.length > 0 ? forAll : await provenFix(lab, world, [weakness]) };
}
