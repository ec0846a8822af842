import type { EarlierService } from '../../lab/grading/failure';
import { asTranslated } from '../../text/translated';
import { OUTCOMES } from './messages';
import type { TestTile } from './tile-view';

/** Once its trial has found the services that worked at the start, each of them has a tile in place of `tile`. */
export function serviceTiles(tile: TestTile, services: readonly EarlierService[] = []): TestTile[] {
  if (services.length === 0) return [tile];

  return services.map(({ id, complaint }) => ({
    ...tile,
    id: `${tile.id}/${id}`,
    name: asTranslated(id),
    state: complaint ? 'failed' : 'passed',
    outcome: complaint ? OUTCOMES.noLongerWorks : OUTCOMES.stillWorks,
    tries: undefined,
    failures: complaint ? tile.trials : [],
  }));
}
