import { useSettings } from '../student/state/settings';
import { WORDS } from './messages';

export function useWords() {
  const language = useSettings((settings) => settings.language);
  return { language, words: WORDS[language] };
}
