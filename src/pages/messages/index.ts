import { create } from 'zustand';
import type { Language, Translated } from '../../engine/ports';
import { useSettings } from '../student/state/settings';
import type { Messages } from './en';

/** A visitor reads one language: the other is loaded when it is chosen. */
const catalogues: Record<Language, () => Promise<Messages>> = {
  ko: async () => (await import('./ko')).ko,
  en: async () => (await import('./en')).en,
};

/** The words the page shows: those of the chosen language, as soon as they are there. */
const first = await catalogues[useSettings.getState().language]();
const useWords = create<{ words: Messages }>()(() => ({ words: first }));

useSettings.subscribe(async ({ language }, before) => {
  if (language === before.language) return;
  const words = await catalogues[language]();
  if (useSettings.getState().language === language) useWords.setState({ words });
});

/** The page's words in the chosen language. */
export function useMessages(): Messages {
  return useWords((state) => state.words);
}

/** Outside of React. */
export function messages(): Messages {
  return useWords.getState().words;
}

/** Picks one of a lab's translations. */
export function useTranslate(): (text: Translated) => string {
  const language = useSettings((settings) => settings.language);
  return (text) => text[language] || text.en;
}
