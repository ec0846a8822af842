/** What keeps a scenario from giving its answer away. */
import type { LabFile, Trace } from '../../lab/format/schema';
import { MESSAGES } from './messages';
import type { Demand, Row, Scenario } from './model';

export const isPuzzle = ({ puzzle, damage }: Scenario): boolean => puzzle !== undefined && damage.trim() !== '';

export const isDiscreet = (scenario: Scenario): boolean => isPuzzle(scenario) && !scenario.puzzle?.showsMore;

/** A trace that the author's repair reads is part of the task. */
const READS: Readonly<Record<Trace, RegExp | null>> = {
  logs: null,
  times: /-(newer|[cm]min|[cm]time)\b/,
  checkpoints: /checkpoint|\/var\/lib\/pacemaker/,
  backups: /vgcfgrestore|\/etc\/lvm\/archive|\/etc\/target\/backup|\.old\b/,
};

export const agedTraces = ({ repair }: Scenario): Trace[] =>
  (Object.keys(READS) as Trace[]).filter((trace) => !READS[trace]?.test(repair));

/** *Faults* still lists a pulled cable, so that students can plug it back in. */
export const locksOf = (scenario: Scenario): NonNullable<LabFile['locked']> =>
  isDiscreet(scenario) ? ['diagnosis', 'why', 'causes', 'stress'] : ['diagnosis'];

/** What a client notices, what the ticket asks for in so many words, and the author's own checks. */
const NOTICEABLE = /^(service|check)-|^(data|cleaned|approved)$/;

function withoutTelling(demand: Demand): Demand {
  const { id, test } = demand;
  if (test.kind !== 'goal') return demand;
  if (!NOTICEABLE.test(id)) return { ...demand, test: { kind: 'inspection', checks: test.checks } };

  const checks = test.checks.map((check) => ({ otherwise: MESSAGES.notSo, ...check }));
  return { ...demand, test: { ...test, checks } };
}

/** A goal is listed from the start, so the other demands wait for the test. That goes for those that are met too, or the list would differ by the damage. */
export const withoutTellingGoals = (rows: readonly Row[]): Row[] =>
  rows.map((row) => ({ ...row, demands: row.demands.map(withoutTelling) }));
