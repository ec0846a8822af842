import { KEYWORDS, PythonSyntaxError, type Token } from './lexer';

/** A parser's position among the tokens. */
export class TokenReader {
  protected at = 0;

  constructor(readonly tokens: readonly Token[]) {}

  protected get token(): Token {
    return this.tokens[this.at] as Token;
  }

  protected fail(message = 'invalid syntax', type?: string): never {
    const { line, column, kind } = this.token;
    throw new PythonSyntaxError(message, line, column, type, kind === 'end');
  }

  /** Whether an operator or keyword comes next. */
  protected is(text: string): boolean {
    const { kind, text: next } = this.token;
    return next === text && (kind === 'operator' || kind === 'name');
  }

  protected take(text: string): boolean {
    if (!this.is(text)) return false;
    this.at++;
    return true;
  }

  protected skip(kind: Token['kind']): boolean {
    if (this.token.kind !== kind) return false;
    this.at++;
    return true;
  }

  protected expect(text: string): void {
    if (!this.take(text)) this.fail();
  }

  protected name(): string {
    const { kind, text } = this.token;
    if (kind !== 'name' || KEYWORDS.has(text)) this.fail();
    this.at++;
    return text;
  }
}
