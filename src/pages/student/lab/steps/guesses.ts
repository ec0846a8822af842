import { entryOf } from '../../../../kernel/records';
import { useSession } from '../../../shared/state/session';
import { keepPlace, placeIn, usePlaces } from './place';

/** The answers to the text's own questions. A question that was skipped has an empty one. */
export function useGuesses(): (step: number, passage: number) => string | undefined {
  const lab = useSession(({ view }) => view.labId);
  const guesses = usePlaces((places) => placeIn(lab, places).guesses);
  return (step, passage) => entryOf(guesses, `${step} ${passage}`);
}

export function noteGuess(step: number, passage: number, text: string): void {
  const lab = useSession.getState().view.labId;
  keepPlace(lab, { guesses: { ...placeIn(lab).guesses, [`${step} ${passage}`]: text } });
}

/** The text in a question's field until it is submitted. Null drops it. */
export function useAnswerDraft(
  lab: string | null,
  question: string,
): [draft: string | undefined, keep: (text: string | null) => void] {
  const draft = usePlaces((places) => entryOf(placeIn(lab, places).drafts, question));
  const keep = (text: string | null) => {
    const { [question]: _replaced, ...others } = placeIn(lab).drafts ?? {};
    keepPlace(lab, { drafts: text === null ? others : { ...others, [question]: text } });
  };
  return [draft, keep];
}
