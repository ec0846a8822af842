import type { Evidence } from '../lab/grading/evidence';
import { evidenceMessages } from '../lab/grading/evidence-messages';
import type { Language } from '../text/translated';

/** What happened in a failed trial, for a terminal. */
export function evidenceLines(evidence: Evidence | undefined, language: Language): string[] {
  if (!evidence) return [];
  const words = evidenceMessages[language];
  const { done, client, status } = evidence;
  const section = (label: string, texts: readonly string[]) =>
    texts.length === 0 ? [] : [label, ...texts.flatMap((text) => text.split('\n')).map((line) => `  ${line}`)];
  return [
    ...section(
      `${words.done}:`,
      done.map((text) => text[language]),
    ),
    ...section(
      `${words.client}:`,
      client.map((text) => text[language]),
    ),
    ...(status ? section(`${status.machine}# pcs status`, [status.text]) : [words.noStatus]),
  ];
}
