import { entryOf } from '../../../../kernel/records';
import { useSession } from '../../../shared/state/session';
import { keepPlace, placeIn, usePlace } from './place';

/** The answers to the text's own questions. A question that was skipped has an empty one. */
export function useGuesses(): (step: number, passage: number) => string | undefined {
  const lab = useSession(({ view }) => view.labId);
  const guesses = usePlace((place) => placeIn(lab, place).guesses);
  return (step, passage) => entryOf(guesses, `${step} ${passage}`);
}

export function noteGuess(step: number, passage: number, text: string): void {
  const lab = useSession.getState().view.labId;
  keepPlace(lab, { guesses: { ...placeIn(lab).guesses, [`${step} ${passage}`]: text } });
}
