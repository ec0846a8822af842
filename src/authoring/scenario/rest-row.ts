/** Compares the two clusters at rest. */
import { clustersOf } from '../../analysis/facts/clusters';
import type { Review } from '../../analysis/review';
import { reviewWithTrials } from '../../analysis/review/tried-fencing';
import type { Translated } from '../../text/translated';
import { passes } from './checks';
import { DEMANDS, MESSAGES, OUTCOMES, sentence } from './messages';
import type { Demand, Row } from './model';
import { restCandidates } from './rest-demands';
import type { Subject } from './subject';

/** An old failure is only a trace of the damage. Where it keeps a node from taking over, another goal sees that. */
const TRACE = 'fail-count';

const breaks = ({ findings }: Review, id: string) => findings.some(({ rule }) => rule === id);

/** The review's rules that the repair satisfies. Students may satisfy them in any way. */
async function reviewDemands({ starts }: Subject): Promise<Demand[]> {
  if (clustersOf(starts.repaired).length === 0) return [];

  const before = await reviewWithTrials(starts.broken);
  const after = await reviewWithTrials(starts.repaired);
  const rules = after.rules.filter((id) => id !== TRACE && breaks(before, id) && !breaks(after, id));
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
    if (!differs && !isGuard) continue;

    const explained = checks.map((check) =>
      check.holds || check.probe ? { ...check, otherwise: sentence(candidate.missed) } : check,
    );
    demands.push({ id, text, isDefault: true, differs, test: { kind: 'goal', checks: explained, settles: true } });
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
