import type { Language } from '../../text/translated';
import { embedMessages } from './messages';
import { attributeText } from './options';

export type FetchedFile = { readonly bytes: ArrayBuffer } | { readonly problem: string };

/** Downloads the file that an option names. */
export async function fetchFile(
  option: string,
  url: string,
  language: Language,
  init?: RequestInit,
): Promise<FetchedFile> {
  const unreadable = (reason: string) => ({
    problem: embedMessages[language].unreadable(attributeText(option, url), reason),
  });

  try {
    const response = await fetch(url, init);
    return response.ok ? { bytes: await response.arrayBuffer() } : unreadable(`HTTP ${response.status}`);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;

    // Browsers don't tell a script whether CORS was the cause.
    const hint = isCrossOrigin(url) ? `; ${embedMessages[language].otherOrigin}` : '';
    return unreadable(error.message + hint);
  }
}

const isCrossOrigin = (url: string): boolean => /^https?:\/\//i.test(url) && !url.startsWith(`${location.origin}/`);
