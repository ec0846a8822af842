import { useEffect, useState } from 'react';
import type { TakenBack } from '../../../../engine/view';
import type { TypedCommand } from '../../../../explain/work/line';
import { useMessages } from '../../../messages';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { useSession } from '../../../shared/state/session';
import { causeMessages } from './messages';

function useTakenBack(line: TypedCommand): TakenBack | null {
  const [taken, setTaken] = useState<TakenBack | null>(null);
  const latestStep = useSession(({ view }) => `${view.undo?.count} ${view.undo?.label}`);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the card stays while its student works on
  useEffect(() => {
    let isWanted = true;
    engine()
      .ask('line.find', { line })
      .then((found) => isWanted && setTaken(found), showError);

    return () => {
      isWanted = false;
    };
  }, [line, latestStep]);

  return taken;
}

/** What else going back to before `line` takes back. */
export function TakenBackNote({ line }: { line: TypedCommand }) {
  const t = useMessages(causeMessages);
  const taken = useTakenBack(line);
  if (!taken) return null;

  const sentences = [
    taken.commands > 0 && t.takesBack.commands(taken.commands),
    taken.answers > 0 && t.takesBack.answers(taken.answers),
    taken.hasOtherActions && t.takesBack.otherActions,
  ].filter(Boolean);
  if (sentences.length === 0) return null;

  return <p className="goal-reason">{[...sentences, t.undoRestores].join(' ')}</p>;
}
