/** Students may leave the weaknesses that the solution leaves, but a service that can't fail over isn't built yet. */
import { clustersOf } from '../../analysis/facts/clusters';
import { groupBy } from '../../kernel/group';
import type { Lab } from '../../lab/format/model';
import { findWeaknesses } from '../../lab/grading/weaknesses';
import type { World } from '../../world/world';
import { sentencesIn } from '../site/source';
import type { Proposed } from './proposal';

const FAILOVER_FAILS =
  /\b(fail-?over|takeover|move) (still |will |must |should )*(fails?|(does not|doesn't|won't|not) work)\b|\b(cannot|can't) (yet )?(take|fail) over|(페일오버|절체)[은는이가]? (아직 )?(실패(합|한다|해야)|되지 않습)/i;
const SUPPOSED = /\b(if|when|unless|without|otherwise|or)\b|면[ ,]|경우/i;

export async function tolerancesFor(
  start: World,
  solved: World,
  prose: string,
  lab?: Lab,
): Promise<Pick<Proposed, 'tolerated' | 'weaknesses' | 'failedTakeovers'>> {
  // Without a cluster there is nothing to test, so students needn't.
  if (clustersOf(solved).length === 0) return { tolerated: 'all', weaknesses: [], failedTakeovers: [] };

  const found = groupBy(await findWeaknesses(start, solved, [], undefined, lab), ({ id }) => id);
  const isMeantToFail = sentencesIn(prose).some((each) => FAILOVER_FAILS.test(each) && !SUPPOSED.test(each));
  const failed = isMeantToFail ? undefined : found.get('takeover-fails');
  const allowed = [...found.values()].filter((alike) => alike !== failed).map(([first]) => first);

  return {
    tolerated: allowed.map(({ id }) => id),
    weaknesses: allowed.map(({ text }) => text),
    failedTakeovers: failed?.map(({ text }) => text) ?? [],
  };
}
