import type { Language } from '../../../text/translated';
import { fetchFile } from '../fetch-file';
import { embedMessages } from '../messages';
import { attributeText } from '../options';

type Source = { readonly site?: string; readonly bytes?: ArrayBuffer } | { readonly problem: string };

/** Reads what `saved` or `site` names, with the page's own rights. A site may also be `#ID` of an element. */
export async function readSource(options: URLSearchParams, language: Language): Promise<Source> {
  const saved = options.get('saved');
  if (saved) return fetchFile('saved', saved, language);

  const site = options.get('site');
  if (!site) return {};

  if (site.startsWith('#')) {
    const text = document.getElementById(site.slice(1))?.textContent;
    return text?.trim() ? { site: text } : { problem: embedMessages[language].noElement(attributeText('site', site)) };
  }

  const file = await fetchFile('site', site, language);
  return 'problem' in file ? file : { site: new TextDecoder().decode(file.bytes) };
}
