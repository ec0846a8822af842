/** Compares the two clusters at rest. */
import { clustersOf } from '../../analysis/facts/clusters';
import { reviewWithTrials } from '../../analysis/review/tried-fencing';
import type { Translated } from '../../text/translated';
import { passes } from './checks';
import { DEMANDS, MESSAGES, OUTCOMES } from './messages';
import type { Demand, Row } from './model';
import { restCandidates } from './rest-demands';
import type { Subject } from './subject';

/** The review's rules that the repair satisfies. Students may satisfy them in any way. */
async function reviewDemands({ starts }: Subject): Promise<Demand[]> {
  if (clustersOf(starts.repaired).length === 0) return [];

  const before = await reviewWithTrials(starts.broken);
  const after = await reviewWithTrials(starts.repaired);
  const rules = after.rules.filter(
    (id) => before.findings.some(({ rule }) => rule === id) && !after.findings.some(({ rule }) => rule === id),
  );
  if (rules.length === 0) return [];

  const test = { kind: 'inspection', checks: [{ reviewed: rules }] } as const satisfies Demand['test'];
  return [{ id: 'review', text: DEMANDS.reviewed, isDefault: true, differs: true, test }];
}

export async function restRow(subject: Subject): Promise<Row> {
  const { starts } = subject;
  const demands: Demand[] = [];
  let missed: Translated | undefined;

  for (const { id, text, checks, isGuard = false, ...candidate } of restCandidates(subject)) {
    if (!(await passes(checks, starts.repaired))) continue;

    const differs = !(await passes(checks, starts.broken));
    if (differs) missed ??= candidate.missed;
    if (differs || isGuard)
      demands.push({ id, text, isDefault: true, differs, test: { kind: 'goal', checks, settles: true } });
  }

  const reviewed = await reviewDemands(subject);
  if (reviewed.length > 0) missed ??= OUTCOMES.findings;

  const isUp = subject.repaired.observation.services.length === 0 || subject.services.length > 0;
  return {
    id: 'at-rest',
    group: missed ? 'differs' : isUp ? 'kept' : 'fails',
    picture: 'review',
    name: MESSAGES.atRest,
    broken: { isGood: !missed && isUp, text: missed ?? (isUp ? OUTCOMES.works : OUTCOMES.stopped) },
    repaired: { isGood: isUp, text: isUp ? OUTCOMES.works : OUTCOMES.stopped },
    demands: [...demands, ...reviewed],
  };
}
