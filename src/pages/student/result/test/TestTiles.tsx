import { useRef } from 'react';
import type { TestTile } from '../../../../views/tiles/tile-view';
import { useMessages } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { Tile, TileCaption, TileGrid } from '../../../shared/tiles/Tile';
import { resultMessages } from '../messages';
import { useChosenTile } from './chosen-tile';
import { useTileFocus } from './use-tile-focus';

interface Props {
  readonly tiles: readonly TestTile[];
  /** Only one tile keeps its words, which leaves room for a card. */
  readonly isCompact?: boolean;
}

function choose({ id, played }: TestTile): void {
  useChosenTile.setState({ id });
  act.watchTrial(played === undefined ? null : id);
}

/** The tiles of a running or finished test. Pressing one plays it. */
export function TestTiles({ tiles, isCompact = false }: Props) {
  const t = useMessages(resultMessages);
  const chosen = useChosenTile(({ id }) => id);
  const playing = useSession(({ view }) => view.playback?.trial);
  const box = useRef<HTMLDivElement>(null);
  useTileFocus(box, tiles.length > 0);

  if (tiles.length === 0) return null;

  // A card plays a trial by the lab's id for it.
  const selected =
    tiles.find(({ id, failures }) => playing !== undefined && [id, ...failures].includes(playing)) ??
    tiles.find(({ id }) => id === chosen) ??
    (isCompact ? tiles.find(({ state }) => state === 'failed') : undefined);

  return (
    <div ref={box} className="test-tiles">
      <TileGrid label={t.trials} isCompact={isCompact}>
        {tiles.map((tile) => (
          <Tile
            key={tile.id}
            tile={tile}
            isSelected={tile === selected}
            onSelect={tile.state === 'waiting' || tile.state === 'locked' ? undefined : () => choose(tile)}
          />
        ))}
      </TileGrid>
      {isCompact && selected && <TileCaption tile={selected} />}
    </div>
  );
}
