import { useCallback, useSyncExternalStore } from 'react';
import { createStore } from 'zustand';
import { withPlainNames } from '../../text/korean';
import type { Catalog, Language, Translated } from '../../text/translated';
import { useSettings } from '../shared/state/settings';
import type { Messages } from './en';

/** The core catalog delays the first paint, so only the selected language is downloaded. */
const loadCore: Catalog<() => Promise<Messages>> = {
  ko: async () => (await import('./ko')).ko,
  en: async () => (await import('./en')).en,
};

const core = createStore<{ messages?: Messages }>()(() => ({}));

const getCore = () => core.getState().messages;
const getLanguage = () => useSettings.getState().language;

async function load(language: Language): Promise<void> {
  const messages = await loadCore[language]();
  if (getLanguage() === language || !getCore()) core.setState({ messages });
}

/**
 * A page waits for this before it uses any message. It is not a top-level `await`, because WebKit runs a second
 * importer of such a module before the module has finished.
 */
export const messagesLoaded = load(getLanguage());

useSettings.subscribe(({ language }, previous) => {
  if (language !== previous.language) void load(language);
});

function subscribe(onChange: () => void): () => void {
  const stops = [useSettings.subscribe(onChange), core.subscribe(onChange)];

  return () => {
    for (const stop of stops) stop();
  };
}

/** The messages of `catalog` in the selected language. Without an argument, those of the core catalog. */
export function useMessages<M = Messages>(catalog?: Catalog<M>): M {
  // Nearly every part of a drawing calls this. A selector that is new each time would cost each an effect per render.
  const getOwn = useCallback(() => getMessages(catalog), [catalog]);
  return useSyncExternalStore(subscribe, getOwn, getOwn);
}

/** `useMessages` for code outside React components. */
export function getMessages<M = Messages>(catalog?: Catalog<M>): M {
  return catalog?.[getLanguage()] ?? (getCore() as M);
}

/** Returns a function that picks the selected language from a lab's or chapter's text, falling back to English. */
export function useTranslate(): (text: Translated) => string {
  const language = useSyncExternalStore(useSettings.subscribe, getLanguage, getLanguage);
  return (text) => withPlainNames(text[language] || text.en);
}
