import { RE2JS, RE2JSException } from '@bufbuild/re2';
import { FIELDS } from '../format/mistakes';
import { MistakeError } from '../format/problem';

export interface Pattern {
  test(text: string): boolean;
}

/**
 * What `shows` says, in JavaScript's syntax. RE2 matches it, in linear time; only what that can't say (looking around,
 * references back) is left to JavaScript. Throws MistakeError.
 */
export function compilePattern(source: string): Pattern {
  let native: RegExp;
  try {
    native = new RegExp(source, 'm');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new MistakeError(FIELDS.pattern(error.message));
  }
  // Compiled for each use: a short pattern can make a large automaton, and a lab has many.
  return {
    test(text) {
      try {
        return RE2JS.compile(source, RE2JS.MULTILINE).test(text);
      } catch (error) {
        if (!(error instanceof RE2JSException)) throw error;
        return native.test(text);
      }
    },
  };
}
