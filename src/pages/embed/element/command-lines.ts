import type { CommandLine } from '../protocol';

/** `[root@node1 ~]# `, `root@node1:~# ` and `node1# `. */
const NAMED_PROMPT = /^(?:\[[\w-]+@([\w.-]+)[^\]]*\]|[\w-]+@([\w.-]+):\S*|([a-z][\w.-]*))[#$](?: |$)/i;
const HERE_DOCUMENT = /(?<!<)<<-?\s*['"\\]?([a-z_]\w*)/i;
const CONTINUES = /([\\|]|&&)$/;
const SECOND_PROMPT = /^>( |$)/;

/**
 * The lines that a code block asks its reader to type. A block that begins with a prompt is a transcript, whose output is
 * left out. Any other is a script. `isConsole`: the page has marked it as a transcript.
 */
export function commandLines(block: string, isConsole = false): CommandLine[] {
  const lines = unindented(
    block
      .replaceAll('\u00a0', ' ')
      .trimEnd()
      .replace(/^\s*\n/, '')
      .split(/\r?\n/),
  );
  const first = lines.find((line) => line !== '' && !line.startsWith('#')) ?? '';

  if (NAMED_PROMPT.test(first)) return transcriptLines(lines, NAMED_PROMPT);
  if (first.startsWith('$ ')) return transcriptLines(lines, /^\$ /);

  // Root's bare prompt looks like a comment. But nobody would run a script of nothing but comments.
  const hasRootPrompt = lines[0]?.startsWith('# ') && (isConsole || first === '');
  return hasRootPrompt ? transcriptLines(lines, /^# /) : lines.map((text) => ({ text }));
}

/** Slides often indent a block with the HTML around it. */
function unindented(lines: readonly string[]): string[] {
  const indent = /^\s*/.exec(lines[0] ?? '')?.[0] ?? '';
  return lines.map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line));
}

function transcriptLines(lines: readonly string[], prompt: RegExp): CommandLine[] {
  const typed: CommandLine[] = [];
  let machine: string | undefined;
  let delimiter: string | undefined;
  /** The line before, unless that was output. */
  let previous: string | null = null;

  for (const line of lines) {
    const match = delimiter ? null : prompt.exec(line);
    const isContinued = previous !== null && (delimiter || CONTINUES.test(previous) || SECOND_PROMPT.test(line));
    if (!match && !isContinued) {
      previous = null;
      continue;
    }

    if (match) machine = match.slice(1).find(Boolean);
    const text = line.replace(match ? prompt : SECOND_PROMPT, '');
    if (text !== '' || !match) typed.push({ machine, text });

    if (!delimiter) delimiter = HERE_DOCUMENT.exec(text)?.[1];
    else if (text.trim() === delimiter) delimiter = undefined;
    previous = text;
  }

  return typed;
}
