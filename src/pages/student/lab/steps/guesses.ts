import { entryOf } from '../../../../kernel/records';
import { activityStore } from '../../../shared/state/activity';

const useStore = activityStore<Readonly<Record<string, string>>>(() => ({}));

/** The answers to the text's own questions. A question that was skipped has an empty one. */
export function useGuesses(): (step: number, passage: number) => string | undefined {
  const guesses = useStore();
  return (step, passage) => entryOf(guesses, `${step} ${passage}`);
}

export function noteGuess(step: number, passage: number, text: string): void {
  useStore.setState({ [`${step} ${passage}`]: text });
}
