import { useState } from 'react';
import type { Goal } from '../../../engine/ports';
import type { Verdict } from '../../../lab/grading/goals';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { InlineCode } from '../../shared/ui/InlineCode';
import { askPlayback } from './ask';
import { finaleMessages } from './messages';
import './finale.css';

async function replay(goal: string): Promise<boolean> {
  const isPlaying = await askPlayback('win', goal);
  if (isPlaying) act.showTopology();
  return isPlaying;
}

/** Once a student has broken the cluster: why it broke, and a button that replays it. */
export default function PuzzleWin({ goal: { id, puzzle }, verdict }: { goal: Goal; verdict?: Verdict['verdict'] }) {
  const t = useMessages(finaleMessages);
  const translate = useTranslate();
  const [hasReplay, setHasReplay] = useState(true);

  if (verdict !== 'met') return null;
  return (
    <div className="puzzle-win">
      {puzzle?.text && (
        <p>
          <InlineCode text={translate(puzzle.text)} />
        </p>
      )}
      <button type="button" className="button" onClick={() => replay(id).then(setHasReplay, showError)}>
        {t.replayWin}
      </button>
      {!hasReplay && <p role="status">{t.noWin}</p>}
    </div>
  );
}
