import type { ZipEntry } from '../../lab/format/zip';

/** Gets at the text inside the files that results arrive in. */

/** The decoded bodies of a MIME mail's parts. Empty for any other text. */
export function mailParts(text: string): Uint8Array[] {
  const [, ...parts] = text.split(/^(?=Content-Transfer-Encoding:)/im);
  return parts.flatMap((part) => {
    const encoding = /^[^:]*:\s*(\S*)/.exec(part)?.[1]?.toLowerCase();
    const [body = ''] = part.slice(part.indexOf('\n\n') + 2).split(/^--.*\nContent-/im);
    if (encoding === 'base64') {
      const digits = (/^[A-Za-z0-9+/\s]*/.exec(body)?.[0] ?? '').replace(/\s/g, '');
      return digits.length % 4 === 1 ? [] : Uint8Array.fromBase64(digits);
    }
    if (encoding !== 'quoted-printable') return new TextEncoder().encode(body);
    const unescaped = body
      .replace(/=[ \t]*\n/g, '')
      .replace(/=([0-9A-F]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
    return Uint8Array.from(unescaped, (character) => character.charCodeAt(0));
  });
}

const withoutTags = (xml: string) => xml.replace(/<[^<>]*>/g, '');

/** The cells of an .xlsx in reading order, or the text of a .docx or .ods. Null for any other zip. */
export function officeText(entries: readonly ZipEntry[]): string | null {
  const read = (pattern: RegExp) =>
    entries.filter(({ path }) => pattern.test(path)).map((entry) => new TextDecoder().decode(entry.read()));
  const [document] = read(/^(word\/document|content)\.xml$/);
  if (document !== undefined) return withoutTags(document.replace(/<\/(w:p|text:p)>/g, '\n'));
  const sheets = read(/^xl\/worksheets\/[^/]*\.xml$/);
  if (sheets.length === 0) return null;
  const strings = read(/^xl\/sharedStrings\.xml$/)
    .join('')
    .split('</si>')
    .map((each) => withoutTags(each).trim());
  const cells = sheets
    .flatMap((sheet) => sheet.split('</c>'))
    .map((cell) => {
      const own = cell.slice(cell.lastIndexOf('<c '));
      return /^<c [^>]*\bt="s"/.test(own) ? (strings[Number(withoutTags(own))] ?? '') : withoutTags(own);
    });
  // A cell's text may be repeated without limit, so each counts once. Excel escapes what looks like one of its own escapes.
  return [...new Set(cells)].join(',').replaceAll('_x005F_', '_');
}
