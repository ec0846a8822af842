import { entryOf } from '../../kernel/records';
import { namesIn } from '../../kernel/support';
import manuals from './manual-options.json';

/**
 * Looks up an option that a command doesn't declare among those of the real tool's manual, and returns its full name.
 * The list is written by tools/support/write-manual-options.ts.
 */
export function manualOption(command: string, typed: string, mayAbbreviate: boolean): string | undefined {
  const names = namesIn(entryOf<string>(manuals, command)).flatMap((option) => option.split(','));
  if (names.includes(typed)) return typed;
  return mayAbbreviate && /^--./.test(typed) ? names.find((name) => name.startsWith(typed)) : undefined;
}
