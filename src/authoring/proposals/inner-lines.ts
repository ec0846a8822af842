/** The lines within one step: those of a file that it writes, or of a session in a program's own shell. */

/** A line, with those that continue it. */
export interface InnerLine {
  /** Its place among the lines, from 0. */
  readonly at: number;
  readonly length: number;
}

const SESSION = /(?:^|[;&|] *|sudo )(?:crm|targetcli|mysql|mariadb|psql)\b/;
const CRM = /(?:^|[;&|] *|sudo )crm\b/;
/** These look, move between levels, or end the session. */
const NO_SETTING =
  /^(?:(?:configure|resource|node|cib)$|(?:configure |resource |\/ ?)?(?:verify|commit|show|status|list|ls|cd|pwd|help|up|end|back|quit|exit|bye|saveconfig|select|describe|use|flush)\b|\\)/i;
/** Empty lines, comments, and what opens or closes a section. */
const LAYOUT = /^(?:$|[#;!]|-- |\/\/|\[.*\]$|<[^>]*>$|[})];?$|.*\{$|(?:global|defaults)$)/;
const SED_REPLACEMENT = / -e 's\|[^|]*\|((?:\\.|'\\''|[^|\\])*)\|'/g;

export const opensSession = (command: string): boolean => SESSION.test(command.split('\n', 1)[0] ?? '');

export const opensCrm = (command: string): boolean => CRM.test(command.split('\n', 1)[0] ?? '');

/** The lines of a command's here-document. They begin in its second line. */
export function hereDocumentOf(command: string): string[] {
  const [first = '', ...rest] = command.split('\n');
  const end = /(?<!<)<<-? *['"]?(\w+)/.exec(first)?.[1];
  const length = rest.findIndex((line) => line.trim() === end);
  return length < 0 ? [] : rest.slice(0, length);
}

/** The lines that set something. */
export function innerLines(lines: readonly string[], isSession: boolean): InnerLine[] {
  const found: InnerLine[] = [];

  for (let at = 0; at < lines.length;) {
    let length = 1;
    while (lines[at + length - 1]?.endsWith('\\')) length++;

    const text = lines[at]?.trim() ?? '';
    if (!LAYOUT.test(text) && !(isSession && NO_SETTING.test(text))) found.push({ at, length });
    at += length;
  }
  return found;
}

/** A setting is spaced and quoted in the style of the file that it goes into. */
const squeezed = (line = '') => line.replace(/[\s"'\\]/g, '');

/**
 * The command without one of the lines that it writes or types. It is the same if it doesn't have that line.
 * In a here-document, `former` takes the line's place.
 */
export function withoutLine(
  command: string,
  lines: readonly string[],
  { at, length }: InnerLine,
  former: readonly string[] = [],
): string {
  const isAlike = (line: string) => squeezed(line) === squeezed(lines[at]);
  const body = hereDocumentOf(command);
  if (body.length === 0) return command.replace(SED_REPLACEMENT, (whole, line) => (isAlike(line) ? '' : whole));

  const earlier = lines.slice(0, at).filter(isAlike).length;
  const place = body.flatMap((line, index) => (isAlike(line) ? index : []))[earlier];
  if (place === undefined) return command;

  return command
    .split('\n')
    .toSpliced(place + 1, length, ...former)
    .join('\n');
}
