/** Turns the quoting on the right side of `=~` into a POSIX regular expression. */

export interface RegExpPiece {
  readonly text: string;
  readonly isQuoted: boolean;
}

/** A bracket expression, whose group is empty if it never closes, or the text between two of them. */
const TOKEN = /\[\^?\]?(?:\[:\w*:\]|\[[.=].[.=]\]|[^\]])*(\]?)|[^[]+/gs;
const SPECIAL = /[\\^$.*+?()[{|]/;
/** Takes the place of a quoted character, which neither opens nor closes a bracket expression. */
const QUOTED = '\0';

/** Splits unquoted source text at its backslashes, each of which quotes one character. */
export function literalPieces(source: string): RegExpPiece[] {
  return source.split(/\\(.)/s).map((text, index) => ({ text, isQuoted: index % 2 === 1 }));
}

/** A quoted character matches itself. Inside brackets, where a backslash would be a member, bash only drops the quotes. */
export function joinRegExp(pieces: readonly RegExpPiece[]): string {
  const source = pieces.map(({ text }) => text).join('');
  const masked = pieces.map(({ text, isQuoted }) => (isQuoted ? QUOTED.repeat(text.length) : text)).join('');

  return masked.replace(TOKEN, (token: string, closing: string | undefined, start: number) => {
    const text = source.slice(start, start + token.length);
    if (closing) return text;

    return text.replace(/./gs, (char, at: number) => (token[at] === QUOTED && SPECIAL.test(char) ? `\\${char}` : char));
  });
}
