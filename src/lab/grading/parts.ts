import { joined } from '../../text/translated';
import type { Check } from '../format/model';
import type { Verdict } from './verdict';

/**
 * Grades a goal whose checks name parts. The checks without a name are its main part. The others count only if that passes,
 * because untouched machines often satisfy them.
 */
export async function gradeInParts(
  checks: readonly Check[],
  gradeChecks: (checks: readonly Check[]) => Promise<Verdict>,
): Promise<Verdict> {
  const gradePart = (name?: string) => gradeChecks(checks.filter(({ part }) => part === name));

  const main = await gradePart();
  if (main.verdict !== 'met') return main;

  const verdicts = [main];
  for (const name of new Set(checks.flatMap(({ part }) => part ?? []))) verdicts.push(await gradePart(name));

  const reasons = verdicts.flatMap(({ verdict, reason }) => (verdict === 'met' ? [] : reason));
  if (reasons.length === 0) return main;

  return { ...main, verdict: 'unmet', reason: joined(...reasons), credit: 1 - reasons.length / verdicts.length };
}
