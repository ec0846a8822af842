import type { Mistake } from '../../../text/mistake';
import { FIELDS } from '../mistakes';
import type { PromiseFile } from '../promise-schema';

/** The search observes only these. */
const OF_SERVICES = ['served', 'oneHolder', 'keepsWrites'] as const;
const OF_STATES = ['keepsQuorum', 'succeeds', 'keepsGoals'] as const;
/** A restart of all machines says nothing about these. */
const OF_FENCING = ['staysUp', 'fencedBy'] as const;
export const CLAIMS = [...OF_SERVICES, ...OF_STATES, ...OF_FENCING];

/** Finds what would let a promise pass without being tested. */
export function promiseMistakes(promise: PromiseFile): Mistake[] {
  const { under, underBoth } = promise;
  if (!promise.keepsOrders && CLAIMS.every((claim) => promise[claim] === undefined)) return [FIELDS.noClaim(CLAIMS)];
  if (!under && !underBoth)
    return [FIELDS.missing('under', { ko: '시험할 장애의 종류입니다.', en: 'The kinds of faults to try.' })];

  const untried = [...(under ? [] : OF_STATES), ...(under?.some((kind) => kind !== 'restart') ? [] : OF_FENCING)];
  return untried.filter((claim) => promise[claim] !== undefined).map(FIELDS.claimNotTried);
}
