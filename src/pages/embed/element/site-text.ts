import type { Language } from '../../../text/translated';
import { embedMessages } from '../messages';
import { attributeText } from '../options';

/**
 * The description that the attribute `site` names: a file, or `#ID` of an element. The page reads it with its own rights,
 * so the frame never fetches an address that it was given.
 */
export async function siteText(reference: string, language: Language): Promise<{ text: string } | { problem: string }> {
  const t = embedMessages[language];
  const given = attributeText('site', reference);

  if (reference.startsWith('#')) {
    const text = document.getElementById(reference.slice(1))?.textContent;
    return text?.trim() ? { text } : { problem: t.noElement(given) };
  }

  try {
    const response = await fetch(reference);
    return response.ok ? { text: await response.text() } : { problem: t.unreadable(given, `HTTP ${response.status}`) };
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    return { problem: t.unreadable(given, error.message) };
  }
}
