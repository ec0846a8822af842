import { Lexer, Parser } from 'yaml';

const OPEN_MAX = 64;

/** Checked before parsing: the YAML library keeps working near a stack overflow, where V8 may abort instead of throwing. */
export function isTooDeep(yaml: string): boolean {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(yaml)) {
    Array.from(parser.next(lexeme));
    if (parser.stack.length > OPEN_MAX) return true;
  }
  return false;
}
