/** Something that isn't Python, as the interpreter shows it before it runs anything. */
export class PythonSyntaxError extends Error {
  override readonly name = 'PythonSyntaxError';
  constructor(
    message: string,
    readonly line: number,
    readonly column: number,
    readonly type = 'SyntaxError',
    /** More lines could make it right: the prompt asks for them. */
    readonly isOpen = false,
  ) {
    super(message);
  }
}

export const KEYWORDS = new Set(
  'False None True and as assert async await break class continue def del elif else except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield'.split(
    ' ',
  ),
);

export interface Token {
  readonly kind: 'name' | 'number' | 'string' | 'operator' | 'newline' | 'indent' | 'dedent' | 'end';
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** Of a string: its letters before the quotes, and what stands between them. */
  readonly prefix?: string;
}

const OPERATOR =
  /(?:\*\*=|\/\/=|>>=|<<=|\.\.\.|->|:=|\*\*|\/\/|<<|>>|<=|>=|==|!=|\+=|-=|\*=|\/=|%=|&=|\|=|\^=|@=|[-+*/%@&|^~<>()[\]{},:.;=])/y;
const NUMBER =
  /(?:0[xX][\da-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|(?:\d[\d_]*\.?(?:\d[\d_]*)?|\.\d[\d_]*)(?:[eE][-+]?\d+)?)/y;
const NAME = /[\p{L}_][\p{L}\p{N}_]*/uy;
const STRING = /([rRbBuUfF]{0,2})('''|"""|'|")/y;

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

/** Cuts a text into words; blocks become `indent` and `dedent`. */
export function tokenize(source: string): Token[] {
  const text = source.replace(/\r\n?/g, '\n');
  const tokens: Token[] = [];
  const indents = [0];
  let [at, line, lineStart, depth] = [0, 1, 0, 0];
  let isLineStart = true;
  const push = (kind: Token['kind'], value: string, from = at, prefix?: string) =>
    tokens.push({ kind, text: value, line, column: from - lineStart + 1, ...(prefix === undefined ? {} : { prefix }) });
  const fail = (message: string, type?: string, isOpen = false): never => {
    throw new PythonSyntaxError(message, line, at - lineStart + 1, type, isOpen);
  };
  const countLines = (from: number, to: number) => {
    for (let i = from; i < to; i++) {
      if (text[i] !== '\n') continue;
      line++;
      lineStart = i + 1;
    }
  };
  while (at < text.length) {
    if (isLineStart && depth === 0) {
      const blank = /[ \t\f]*/y;
      const white = matchAt(blank, text, at)?.[0] ?? '';
      const next = text[at + white.length];
      if (next === '\n' || next === '#' || next === undefined) {
        const end = text.indexOf('\n', at);
        if (end < 0) break;
        at = end + 1;
        line++;
        lineStart = at;
        continue;
      }
      const width = white.replaceAll('\t', '        ').length;
      at += white.length;
      if (width > (indents.at(-1) as number)) {
        indents.push(width);
        push('indent', '');
      } else {
        while (width < (indents.at(-1) as number)) {
          indents.pop();
          push('dedent', '');
        }
        if (width !== indents.at(-1)) {
          fail('unindent does not match any outer indentation level', 'IndentationError');
        }
      }
      isLineStart = false;
    }
    const character = text[at] as string;
    if (character === '\n') {
      if (depth === 0) {
        push('newline', '\n');
        isLineStart = true;
      }
      at++;
      line++;
      lineStart = at;
    } else if (/[ \t\f]/.test(character)) at++;
    else if (character === '#') {
      const end = text.indexOf('\n', at);
      at = end < 0 ? text.length : end;
    } else if (character === '\\' && text[at + 1] === '\n') {
      at += 2;
      line++;
      lineStart = at;
    } else {
      const quote = matchAt(STRING, text, at);
      if (quote) {
        const [whole, prefix = '', mark = ''] = quote;
        const start = at;
        let end = at + whole.length;
        while (!text.startsWith(mark, end)) {
          if (end >= text.length) fail('EOF while scanning triple-quoted string literal', undefined, true);
          if (mark.length === 1 && text[end] === '\n') fail('EOL while scanning string literal');
          end += text[end] === '\\' ? 2 : 1;
        }
        push('string', text.slice(at + whole.length, end), at, prefix.toLowerCase());
        at = end + mark.length;
        countLines(start, at);
        continue;
      }
      const number = matchAt(NUMBER, text, at)?.[0];
      const name = number ? undefined : matchAt(NAME, text, at)?.[0];
      const operator = number || name ? undefined : matchAt(OPERATOR, text, at)?.[0];
      const word = number || name || operator;
      if (!word) {
        const code = (text.codePointAt(at) as number).toString(16).toUpperCase().padStart(4, '0');
        throw new PythonSyntaxError(
          character < '\x7f' ? 'invalid syntax' : `invalid character '${character}' (U+${code})`,
          line,
          at - lineStart + 1,
        );
      }
      push(number ? 'number' : name ? 'name' : 'operator', word);
      if (operator && '([{'.includes(operator)) depth++;
      if (operator && ')]}'.includes(operator)) depth = Math.max(0, depth - 1);
      at += word.length;
    }
  }
  if (depth > 0) fail('unexpected EOF while parsing', undefined, true);
  if (tokens.length > 0 && tokens.at(-1)?.kind !== 'newline') push('newline', '\n');
  for (; indents.length > 1; indents.pop()) push('dedent', '');
  push('end', '');
  return tokens;
}

/** Whether a text only lacks its end: an open bracket or string. */
export function isUnfinished(source: string): boolean {
  try {
    tokenize(source);
    return false;
  } catch (error) {
    if (!(error instanceof PythonSyntaxError)) throw error;
    return error.isOpen;
  }
}
