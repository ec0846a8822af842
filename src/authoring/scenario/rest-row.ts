/** Compares the two clusters at rest. */
import { clustersOf } from '../../analysis/facts/clusters';
import type { Review, ReviewFinding } from '../../analysis/review';
import { reviewWithTrials } from '../../analysis/review/tried-fencing';
import { votersOf } from '../../analysis/stress/faults';
import { mayHaveDamage } from './files';
import { DEMANDS, MESSAGES, OUTCOMES, sentence } from './messages';
import type { Demand, Row, Scenario } from './model';
import { restCandidates } from './rest-demands';
import { type Subject, siftedAtRest } from './subject';

/** An old failure is only a trace of the damage. Where it keeps a node from taking over, another goal sees that. */
const TRACE = 'fail-count';

const breaks = ({ findings }: Review, id: string) => findings.some(({ rule }) => rule === id);

/** The findings of the review's rules that the repair satisfies. Students may satisfy them in any way. */
async function curedFindings({ starts }: Subject): Promise<ReviewFinding[]> {
  if (clustersOf(starts.repaired).length === 0) return [];

  const before = await reviewWithTrials(starts.broken);
  const after = await reviewWithTrials(starts.repaired);
  const rules = after.rules.filter((id) => id !== TRACE && breaks(before, id) && !breaks(after, id));
  return rules.flatMap((id) => before.findings.filter(({ rule }) => rule === id));
}

function reviewDemands(cured: readonly ReviewFinding[]): Demand[] {
  const rules = [...new Set(cured.map(({ rule }) => rule))];
  if (rules.length === 0) return [];

  const test = { kind: 'inspection', checks: [{ reviewed: rules }] } as const satisfies Demand['test'];
  return [{ id: 'review', text: DEMANDS.reviewed, isDefault: true, differs: true, test }];
}

/** A right repair may leave the record of old failures, unless the author says otherwise. */
async function cleanupDemands(subject: Subject): Promise<Demand[]> {
  const [machine] = votersOf(subject.repaired);
  if (machine === undefined) return [];

  const run = "! crm_mon --one-shot | grep -E '^Failed (Resource|Fencing) Actions'";
  const checks = [{ probe: { machine, run }, otherwise: MESSAGES.failedActions }];
  const [cleaned] = await siftedAtRest([{ text: DEMANDS.cleaned, demanded: 'on-request', checks }], subject);
  if (!cleaned?.differs) return [];

  const test = { kind: 'goal', checks, settles: true } as const;
  return [{ id: 'cleaned', text: DEMANDS.cleaned, isDefault: false, differs: true, test }];
}

export async function restRow(scenario: Scenario, subject: Subject): Promise<Row> {
  const kept = (await siftedAtRest(restCandidates(subject), subject)).filter(({ isDefault }) => isDefault);

  const demands = kept.map(({ id, text, checks, missed, differs, isTelling }): Demand => {
    const explained = checks.map((check) =>
      check.holds || check.probe ? { ...check, otherwise: sentence(missed) } : check,
    );
    const isSecret = isTelling && differs && mayHaveDamage(scenario);
    const test: Demand['test'] = isSecret
      ? { kind: 'inspection', checks }
      : { kind: 'goal', checks: explained, settles: true };
    return { id, text, isDefault: true, differs, test };
  });

  const cured = await curedFindings(subject);
  const missed = kept.find(({ differs }) => differs)?.missed ?? (cured.length > 0 ? OUTCOMES.findings : undefined);

  const isUp = subject.repaired.observation.services.length === 0 || subject.services.length > 0;
  return {
    id: 'at-rest',
    group: missed ? 'differs' : isUp ? 'kept' : 'fails',
    picture: 'review',
    name: MESSAGES.atRest,
    broken: { isGood: !missed && isUp, text: missed ?? (isUp ? OUTCOMES.works : OUTCOMES.stopped) },
    repaired: { isGood: isUp, text: isUp ? OUTCOMES.works : OUTCOMES.stopped },
    demands: [...demands, ...reviewDemands(cured), ...(await cleanupDemands(subject))],
    lacksCluster: votersOf(subject.repaired).length === 0,
    ...(cured.length > 0 && { about: MESSAGES.aboutReview(cured.map(({ text }) => text)) }),
  };
}
