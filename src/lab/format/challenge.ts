import { inBoth, type Language, type Translated } from '../../text/translated';
import type { LabFiles } from './files';
import { textFor } from './languages';
import type { Goal } from './model';
import { filled, type Values } from './variables';

/** Challenge mode shows a lab's task without its commands. */

export const CHALLENGE_TEXTS = ['challenge.ko.md', 'challenge.en.md'] as const;

/** The opening line of a block of commands for a machine. */
const COMMAND_FENCE = /^```(?:(?:sh|bash|shell|console) +\S+(?:, \S+)*|host|qdevice|[a-z-]*node\d+) *$/m;

const FALLBACK = {
  ko: {
    heading: '할 일',
    note: '이 실습에는 도전용 본문이 따로 없습니다. 필요한 값이 여기에 없으면 힌트를 보거나 도전을 끄십시오.',
  },
  en: {
    heading: 'What to do',
    note: 'This lab has no text written for a challenge. If a value that you need is missing, see the hints or turn the challenge off.',
  },
};

/** The author's challenge text, or else one made from the lab's introduction and goals. Null if there are no commands to hide. */
export function challengeOf(
  files: LabFiles,
  text: Translated,
  goals: readonly Goal[],
  values: Values,
): Translated | null {
  const written = (language: Language) => filled(textFor(files, language, 'challenge.'), values);
  if (written('en') !== '') return inBoth(written);
  if (!COMMAND_FENCE.test(text.ko) && !COMMAND_FENCE.test(text.en)) return null;
  const derived = (language: Language) =>
    [
      introductionOf(text[language]),
      `## ${FALLBACK[language].heading}`,
      goals.flatMap(({ text, hidden }) => (hidden ? [] : `1. ${text[language].replaceAll('\n', ' ')}`)).join('\n'),
      `> ${FALLBACK[language].note}\n`,
    ].join('\n\n');
  return inBoth(derived);
}

/** The paragraphs before the first section or code block, except those that quote a command or lead up to one. */
function introductionOf(markdown: string): string {
  const [opening = ''] = markdown.split(/^(?:##| *```| *~~~)/m, 1);
  const quotesCommand = (paragraph: string) =>
    paragraph.split('`').some((part, at) => at % 2 === 1 && part.includes(' '));
  return opening
    .trim()
    .split(/\n\s*\n/)
    .filter((paragraph) => !quotesCommand(paragraph) && !paragraph.endsWith(':'))
    .join('\n\n');
}
