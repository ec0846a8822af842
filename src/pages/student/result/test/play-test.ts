/** What the picture plays by itself during and after a test. */

import type { ExamResult } from '../../../../engine/ports';
import type { TestTile } from '../../../../views/tiles/tile-view';
import { act, showError } from '../../../shared/state/actions';
import { latestView, useSession } from '../../../shared/state/session';
import { useNarrow } from '../../../shared/ui/use-narrow';
import { askPlayback } from '../../finale/ask';
import { prefersStills } from '../../finale/stills';
import { useChosenTile } from './chosen-tile';

const showsFault = ({ played, picture }: TestTile) =>
  played !== undefined && picture !== 'review' && picture !== 'command';

/** Resolves with the first tile that has a fault to show. A test that was run ahead ends before any is seen running. */
function firstFault(examining: Promise<ExamResult>): Promise<string | undefined> {
  return new Promise((resolve) => {
    const end = (id?: string) => {
      unsubscribe();
      resolve(id);
    };
    const unsubscribe = useSession.subscribe(({ exam }) => {
      const tile = exam?.state === 'running' ? exam.tiles.find(showsFault) : undefined;
      if (tile) end(tile.id);
    });

    examining.then(
      ({ tiles }) => end(tiles?.find(showsFault)?.id),
      () => end(),
    );
  });
}

async function play(id: string): Promise<void> {
  if (await askPlayback('tile', id)) act.showTopology();
}

async function playFailure(id: string): Promise<void> {
  const { playback } = latestView();
  if (playback?.trial !== id || playback.result?.verdict !== 'failed') await play(id);
  if (prefersStills()) await askPlayback('skip');
}

/**
 * Plays the first tile while the others are still tried, and then the first failure, with reduced motion as a still.
 * `isWatching` is false once the student has cancelled the test or gone on working, and so needs to see their own cluster.
 */
export async function playTest(examining: Promise<ExamResult>, isWatching: () => boolean): Promise<void> {
  useChosenTile.setState({ id: null });
  // On a narrow screen, the picture would take the place of the tiles.
  const mayPlay = () => isWatching() && useChosenTile.getState().id === null && !useNarrow.getState();

  const first = prefersStills() ? undefined : await firstFault(examining);
  if (first !== undefined && mayPlay()) await play(first);

  const { tiles = [] } = await examining;
  const failed = tiles.find(({ state, played }) => state === 'failed' && played);
  if (!mayPlay()) return;

  if (failed) await playFailure(failed.id);
  else if (first !== undefined) askPlayback('playOut').catch(showError);
}
