import { type OptionList, readPages } from './manual-page';
import { wrap } from './wrap';

const WIDTH = 79;
const MEANING_COLUMN = 26;

function entryLines([option, meaning]: OptionList['entries'][number]): string[] {
  const name = `  ${option}  `;
  const lines = wrap(meaning, WIDTH - MEANING_COLUMN);
  const first = name.length > MEANING_COLUMN ? name.trimEnd() : name.padEnd(MEANING_COLUMN) + lines.shift();
  return [first, ...lines.map((line) => ' '.repeat(MEANING_COLUMN) + line)];
}

function listLines({ heading, entries }: OptionList): string[] {
  return [`${heading.charAt(0)}${heading.slice(1).toLowerCase()}:`, ...entries.flatMap(entryLines)];
}

/** Builds a help screen: the real tool's synopsis, then the description and options of a file in content/man/commands. */
export function helpFrom(page: string, synopsis: string): string {
  const blocks = readPages(page).flatMap(({ paragraphs, lists }) => [
    ...paragraphs.map((paragraph) => wrap(paragraph, WIDTH)),
    ...lists.map(listLines),
  ]);
  return `${synopsis}\n\n${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}
