import { useEffect, useState } from 'react';
import type { Command } from '../../../../analysis/diagnosis/cause';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';

export const isSameCommand = (one: Command, other?: Command): boolean =>
  one.machine === other?.machine && one.text === other.text;

/** The line that lost data, if undo may go back to before it. `blamed` is the line on a card. */
export function useLosingLine(blamed?: Command): [line: Command | null, forget: () => void] {
  const [line, setLine] = useState<Command | null>(null);
  const { machine, text } = blamed ?? {};

  useEffect(() => {
    let isWanted = true;
    engine()
      .ask('loss.find', { blamed: machine && text ? { machine, text } : null })
      .then((found) => isWanted && setLine(found), showError);

    return () => {
      isWanted = false;
    };
  }, [machine, text]);

  return [line, () => setLine(null)];
}
