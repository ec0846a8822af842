import { survivalOf } from '../../../views/tiles/survival';
import type { TileView } from '../../../views/tiles/tile-view';
import { useMessages } from '../../messages';
import { shopMessages } from './messages';

interface Props {
  readonly tiles: readonly TileView[];
  readonly isOutdated: boolean;
}

/** The sentence above the tiles. */
export function Survival({ tiles, isOutdated }: Props) {
  const t = useMessages(shopMessages);

  const { met, of } = survivalOf(tiles);
  if (tiles.every(({ state }) => state === 'waiting' || state === 'locked')) return t.untested(of);

  if (isOutdated) return t.outdated(met, of);

  return met === of ? t.survivesAll(of) : t.survives(met, of);
}
