import type { TileView } from '../../../views/tiles/tile-view';
import { useMessages } from '../../messages';
import { shopMessages } from './messages';

interface Props {
  readonly tiles: readonly TileView[];
  readonly isOutdated: boolean;
}

/** How many disasters the shop survives. One that has nothing to hit isn't counted either way. */
export function Survival({ tiles, isOutdated }: Props) {
  const t = useMessages(shopMessages);

  const of = tiles.filter(({ state }) => state !== 'unneeded').length;
  if (tiles.every(({ state }) => state === 'waiting' || state === 'locked')) return t.untested(of);

  const survived = tiles.filter(({ state }) => state === 'passed').length;
  return isOutdated ? t.outdated(survived, of) : t.survives(survived, of);
}
