import { recover } from '../../../kernel/expected-errors';
import { posixRegex, RegexError } from '../../../shell/posix-regex';

/** Whether an attribute's name matches a `--pattern`. An invalid pattern matches nothing. */
export function matchesPattern(pattern: string, name: string): boolean {
  return recover(RegexError, false, () => posixRegex(pattern, { extended: true }).test(name));
}
