import { posixRegex, RegexError } from '../../posix-regex';

/** Whether an attribute's name matches a `--pattern`. An invalid pattern matches nothing. */
export function matchesPattern(pattern: string, name: string): boolean {
  try {
    return posixRegex(pattern, { extended: true }).test(name);
  } catch (error) {
    if (error instanceof RegexError) return false;
    throw error;
  }
}
