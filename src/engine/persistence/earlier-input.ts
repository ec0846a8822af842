import { RELEASE } from '../../kernel/release';
import { branchesOf, isCopy, type Moment } from '../replay/input-log';

/**
 * Names an attempt whose stored input was partly typed in another release, so that it may no longer replay. Undo, reloads and
 * further work keep the name, and the next release changes it. Null for all other work, and for copies, which nobody verifies.
 */
export function earlierAttemptId(moment: Moment): string | null {
  const branches = branchesOf(moment);
  const [{ origin }] = branches;
  if (!('start' in origin) || isCopy(moment.branch) || branches.every(({ release }) => release === RELEASE))
    return null;

  const firstKey = branches
    .filter(({ release }) => release !== RELEASE)
    .flatMap(({ entries }) => entries)
    .find(({ deed }) => deed.kind === 'keys');
  return [RELEASE, origin.start.lab, origin.start.seed, firstKey?.time].join(' ');
}
