import type { Language } from '../../text/translated';
import { evidenceMessages } from './evidence-messages';
import type { TrialResult } from './trial';

/**
 * A failed trial as every page and command shows it. Its title may be the very claim that failed, so it is only quoted, as
 * the name of the test.
 */
export function failureReport(
  { title, headline, detail }: Pick<TrialResult, 'title' | 'headline' | 'detail'>,
  language: Language,
): { headline: string; rest: string; test: string } {
  const words = evidenceMessages[language];
  const seen = headline?.[language] ?? '';
  return {
    headline: words.failed(seen),
    rest: detail[language].slice(seen.length).trim(),
    test: words.failedTest(title[language]),
  };
}
