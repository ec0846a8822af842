import { Lexer, Parser } from 'yaml';

const OPEN_MAX = 64;

/** Asked before parsing: the library goes on working at the very end of the stack, where V8 may end the process instead of throwing. */
export function isTooDeep(yaml: string): boolean {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(yaml)) {
    Array.from(parser.next(lexeme));
    if (parser.stack.length > OPEN_MAX) return true;
  }
  return false;
}
