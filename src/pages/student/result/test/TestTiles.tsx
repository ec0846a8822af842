import { type TestTile, UNNAMED_STEPS } from '../../../../views/tiles/tile-view';
import { useMessages } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { Tile, TileCaption, TileGrid } from '../../../shared/tiles/Tile';
import { openPane } from '../../lab/pane/open-pane';
import { resultMessages } from '../messages';
import { FINDINGS, useChosenTile } from './chosen-tile';

interface Props {
  readonly tiles: readonly TestTile[];
  /** Only one tile keeps its words, which leaves room for a text. */
  readonly isCompact?: boolean;
  /** Says that a tile plays, until one is pressed. */
  readonly offersReplays?: boolean;
}

function choose({ id, played }: TestTile): void {
  useChosenTile.setState({ id });
  openPane(FINDINGS);
  act.watchTrial(played === undefined ? null : id);
}

/** The tiles of a running or finished test. Pressing one plays it. */
export function TestTiles({ tiles, isCompact = false, offersReplays = false }: Props) {
  const t = useMessages(resultMessages);
  const chosen = useChosenTile(({ id }) => id);
  const playing = useSession(({ view }) => view.playback?.trial);

  if (tiles.length === 0) return null;

  // A card plays a trial by the lab's id for it.
  const selected =
    tiles.find(({ id, failures }) => playing !== undefined && [id, ...failures].includes(playing)) ??
    tiles.find(({ id }) => id === chosen) ??
    (isCompact ? tiles.find(({ state }) => state === 'failed') : undefined);

  // Another promise may have failed in such a step, which then has a tile.
  const alsoPassed = UNNAMED_STEPS.filter(
    (step) => tiles.some((tile) => tile.alsoPassed?.includes(step)) && !tiles.some(({ picture }) => picture === step),
  );

  return (
    <div className="test-tiles">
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
      {!isCompact && alsoPassed.length > 0 && (
        <p className="goal-reason">{t.alsoPassed(alsoPassed.map((step) => t.unnamedSteps[step]))}</p>
      )}
      {offersReplays && !selected && tiles.some(({ played }) => played) && <p className="goal-reason">{t.pressTile}</p>}
    </div>
  );
}
