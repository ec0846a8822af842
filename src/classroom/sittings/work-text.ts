import { entryOf } from '../../kernel/records';
import type { Language } from '../../text/translated';
import { sittingMessages } from './messages';
import type { SittingWork } from './protocol';
import { typedLines } from './typed-lines';

/** A sitting's work for an instructor to read. It includes the paper's text, since each student may have drawn another. */
export function workText({ sitting, paper, entries }: SittingWork, name: string, language: Language): string {
  const words = sittingMessages[language].savedWork;
  const parts = [
    `${name}, ${sitting.lab}, ${new Date(sitting.startedAt).toISOString()}`,
    words.about,
    (typedLines(entries, language) ?? [words.damaged]).join('\n'),
    entryOf(paper.files, `${language}.md`),
  ];

  return `${parts.filter(Boolean).join('\n\n')}\n`;
}
