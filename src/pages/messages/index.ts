import { create } from 'zustand';
import { withPlainNames } from '../../text/korean';
import type { Catalog, Language, Translated } from '../../text/translated';
import { useSettings } from '../shared/state/settings';
import type { Messages } from './en';

/** The core catalog delays the first paint, so only the selected language is downloaded. */
const loadCore: Catalog<() => Promise<Messages>> = {
  ko: async () => (await import('./ko')).ko,
  en: async () => (await import('./en')).en,
};

const useCore = create<{ messages?: Messages }>()(() => ({}));

async function load(language: Language): Promise<void> {
  const messages = await loadCore[language]();
  if (useSettings.getState().language === language || !useCore.getState().messages) useCore.setState({ messages });
}

/**
 * A page waits for this before it uses any message. It is not a top-level `await`, because WebKit runs a second
 * importer of such a module before the module has finished.
 */
export const messagesLoaded = load(useSettings.getState().language);

useSettings.subscribe(({ language }, previous) => {
  if (language !== previous.language) void load(language);
});

/** The messages of `catalog` in the selected language. Without an argument, those of the core catalog. */
export function useMessages<M = Messages>(catalog?: Catalog<M>): M {
  const core = useCore((state) => state.messages);
  return useSettings(({ language }) => catalog?.[language]) ?? (core as M);
}

/** `useMessages` for code outside React components. */
export function getMessages<M = Messages>(catalog?: Catalog<M>): M {
  return catalog?.[useSettings.getState().language] ?? (useCore.getState().messages as M);
}

/** Returns a function that picks the selected language from a lab's or chapter's text, falling back to English. */
export function useTranslate(): (text: Translated) => string {
  const language = useSettings((settings) => settings.language);
  return (text) => withPlainNames(text[language] || text.en);
}
