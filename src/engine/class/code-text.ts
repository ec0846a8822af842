export const CODE_MARK = 'QR1.';

/** Largest unpacked size of a result, in bytes. */
export const TEXT_MAX = 16_000_000;

/** Is kept in place of a file that exceeds TEXT_MAX, so that every grading can give the reason. */
export const TOO_LARGE = '(too large)';

/** The first fields of a world file, which students hand in by mistake. Undefined for any other text. */
export const worldHeaderOf = (text: string): string | undefined =>
  /^\{\s*"format":\s*\d+,\s*"name":\s*"[^"]*",\s*"now":/.exec(text)?.[0];

/** SCORM 1.2 can only store a long code as answers of up to 255 characters. */
const PIECE = 240;

/** A code in numbered pieces, which `codesIn` finds again among the other columns of a report. */
export function piecesOf(code: string): string[] {
  const count = Math.ceil(code.length / PIECE);
  return Array.from({ length: count }, (_, at) => `QP${at + 1}/${count}:${code.slice(at * PIECE, (at + 1) * PIECE)}`);
}

/** Finds each code in a mail, chat or table, even across wrapped and quoted lines. A truncated code is returned as it is. */
export function codesIn(text: string): string[] {
  const joined: string[] = [];
  const rest = text.replace(/QP(\d+)\/\d+:([\w.-]+)/g, (_, number: string, piece: string) => {
    joined.push(number === '1' ? piece : `${joined.pop() ?? ''}${piece}`);
    return ',';
  });
  const whole = rest
    .split(/QR1\.(?!Q)/)
    .slice(1)
    .map((behind) => `${CODE_MARK}${/^[\w\s>-]*/.exec(behind)?.[0].replace(/[\s>]/g, '')}.Q`);
  return [...new Set([...whole, ...joined])];
}
