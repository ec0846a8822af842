/** A weakness that the student has added is a caution wherever it doesn't fail the lab. */
import type { Pause } from '../../kernel/runtime';
import type { CautionId } from '../../lab/effects/cautions/messages';
import type { Lab } from '../../lab/format/model';
import { addedAfterFaults } from '../../lab/grading/weaknesses/after-faults';
import { addedWeaknesses } from '../../lab/grading/weaknesses/further';
import { isTolerated, type Weakness } from '../../lab/grading/weaknesses/weakness';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import type { CautionRemark } from './report';

/** The cautions that tell a weakness better, since they name its command. */
const TOLD_BY: Partial<Record<CautionRemark['id'], readonly CautionId[]>> = {
  'fencing-disabled': ['fencingDisabled'],
  'no-fence-device': ['lastFenceDevice'],
  'not-fenceable': ['lastFenceDevice'],
  'quorum-ignored': ['quorumIgnored'],
  'drbd-unprotected': ['unprotectedMirror'],
  'firewall-off': ['firewallOff'],
  'selinux-not-enforcing': ['selinuxPermissive', 'selinuxOffAtBoot'],
};

export const isToldBy = (cautions: readonly CautionRemark[], weakness: CautionRemark['id']): boolean =>
  cautions.some(({ id }) => id === weakness || TOLD_BY[weakness]?.some((caution) => caution === id));

async function toleratedIn(
  { exam }: Lab,
  end: World,
  references: readonly World[],
  pause?: Pause,
): Promise<Weakness[]> {
  const tolerated = exam.find(({ weaknesses }) => weaknesses)?.weaknesses?.tolerated;
  if (tolerated?.length === 0 || exam.some(({ noWorse }) => noWorse)) return [];

  const added = await addedWeaknesses(end, references);
  if (!tolerated) return added;

  const quick = added.filter((weakness) => isTolerated(tolerated, weakness, end));
  return [...quick, ...(await addedAfterFaults(end, references, tolerated, pause))];
}

/** One for each kind that none of the `references` has, and that isn't among the cautions `told`. */
export async function toleratedRemarks(
  lab: Lab,
  end: World,
  references: readonly World[],
  told: readonly CautionRemark[],
  pause?: Pause,
): Promise<CautionRemark[]> {
  const untold = (await toleratedIn(lab, end, references, pause)).filter(({ id }) => !isToldBy(told, id));

  return [...Map.groupBy(untold, ({ id }) => id)].map(([id, alike]) => {
    const texts = new Map(alike.map(({ text }) => [text.en, text]));
    const { advice } = alike[0];
    return { id, command: null, text: joined(...texts.values(), ...(advice ? [advice] : [])) };
  });
}
