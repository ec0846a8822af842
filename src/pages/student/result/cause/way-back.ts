import { useEffect, useState } from 'react';
import type { Command } from '../../../../analysis/diagnosis/cause';
import type { TypedCommand } from '../../../../explain/work/line';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';

export interface WayBack {
  readonly line: TypedCommand;
  /** The engine has traced lost data to the line. */
  readonly isLoss: boolean;
}

export const isSameCommand = (one: Command, other?: Command): boolean =>
  one.machine === other?.machine && one.text === other.text;

async function findWayBack(blamed: Command | null, advised: TypedCommand | null): Promise<WayBack | null> {
  const loss = await engine().ask('loss.find', { blamed });
  if (loss) return { line: loss, isLoss: true };
  if (!advised) return null;

  const found = await engine().ask('line.find', { line: advised });
  return found ? { line: advised, isLoss: false } : null;
}

const commandOf = (machine?: string, text?: string) => (machine && text ? { machine, text } : null);

/** The way to before the line that lost data, or else the one that a card has `advised` to undo. `blamed` is its own line. */
export function useWayBack(blamed?: Command, advised?: TypedCommand): [way: WayBack | null, forget: () => void] {
  const [way, setWay] = useState<WayBack | null>(null);
  const { machine, text } = blamed ?? {};
  const { machine: advisedMachine, text: advisedText, entryId } = advised ?? {};

  useEffect(() => {
    let isWanted = true;
    const line = commandOf(advisedMachine, advisedText);
    findWayBack(commandOf(machine, text), line && { ...line, entryId }).then(
      (found) => isWanted && setWay(found),
      showError,
    );

    return () => {
      isWanted = false;
    };
  }, [machine, text, advisedMachine, advisedText, entryId]);

  return [way, () => setWay(null)];
}
