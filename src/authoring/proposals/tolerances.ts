/** Students may leave the weaknesses that the solution leaves, but a service that can't fail over isn't built yet. */
import { clustersOf } from '../../analysis/facts/clusters';
import type { Lab } from '../../lab/format/model';
import { findWeaknesses } from '../../lab/grading/weaknesses';
import { joined } from '../../text/translated';
import type { RightAttempts } from '../chooser/right-attempts';
import { fieldsOf } from '../lab-yaml';
import { intendedBans } from './bans';
import type { Context } from './effect';
import type { Proposed } from './proposal';

const NOW_ALLOWED = { ko: '이제 다음 약점을 허용합니다:', en: 'This weakness is now allowed:' };

export async function tolerancesFor(
  context: Context,
  right: RightAttempts,
  lab?: Lab,
): Promise<Pick<Proposed, 'tolerated' | 'weaknesses' | 'failedTakeovers'>> {
  const { start, world: solved } = context;
  // Without a cluster there is nothing to test, so students needn't.
  if (clustersOf(solved).length === 0) return { tolerated: 'all', weaknesses: [], failedTakeovers: [] };

  const bans = intendedBans(context);
  const found = Map.groupBy(await findWeaknesses(start, solved, bans, lab), ({ id }) => id);
  const stated = fieldsOf(lab?.files['lab.yaml']).tolerated;
  const isMeantToFail = Array.isArray(stated) && stated.includes('takeover-fails');
  const failed = isMeantToFail ? undefined : found.get('takeover-fails');
  const allowed = [...found.values()].filter((alike) => alike !== failed).map(([first]) => first);

  const ids = new Set(allowed.map(({ id }) => id));
  for (const { file, end } of right.all) {
    const known = [...bans, ...[...ids, ...found.keys()].map((weakness) => ({ weakness }))];
    for (const { id, text } of await findWeaknesses(start, end, known, lab)) {
      ids.add(id);
      right.waive({ file, text: joined(NOW_ALLOWED, text) });
    }
  }

  return {
    tolerated: [...ids, ...bans],
    weaknesses: allowed.map(({ text }) => text),
    failedTakeovers: failed?.map(({ text }) => text) ?? [],
  };
}
