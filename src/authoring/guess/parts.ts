import type { Part } from '../build/command';
import { FENCE, type Fenced, fencedAt } from '../explicit/fences';
import { hasCrmPrompt } from './crm-dialogue';
import type { IsCommand } from './known-commands';
import { isBareCommand, isFileLine, isSentence, wholeCommand } from './line-kinds';
import { answerIn, innerInput, isRootLine, promptOf } from './prompt';

/** How a command begins that its author forgot to fence. */
const UNFENCED = /^(\s{2}|\t|sudo |(# )?(pcs \S+|crm|apt|apt-get|dnf|yum|systemctl|firewall-cmd) \S+ \S)/;

const isBlank = (line = '') => line.trim() === '';

function dedented(lines: readonly string[]): string[] {
  const depth = Math.min(...lines.filter((line) => !isBlank(line)).map((line) => line.search(/\S/)));
  return lines.map((line) => line.slice(depth));
}

/** A block of code, and the index of the line after it. */
interface Block {
  readonly part: Part;
  readonly end: number;
}

/** The lines that a program may print between two of its questions. */
const DIALOGUE_GAP = 12;

const isIndented = (line = '') => /^( {4}|\t)/.test(line);
const isDialogue = (line: string) => innerInput(line) !== null || answerIn(line) !== null;

const codePart = (at: number, lines: readonly string[], info = ''): Part => ({
  kind: 'code',
  line: at + 1,
  lines,
  info,
});

const withoutHtml = (line: string) =>
  line
    .replace(/<\/?(pre|code|b|strong|em|span)\b[^>]*>/g, '')
    .replace(/<br ?\/?>$/, '')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&');

class BlockFinder {
  readonly #hasFences: boolean;
  /** The text has had root's prompt outside its fences. */
  #hasLoosePrompts = false;

  constructor(
    readonly lines: readonly string[],
    readonly isCommand: IsCommand,
  ) {
    this.#hasFences = lines.some((line) => FENCE.test(line));
  }

  get isTranscript(): boolean {
    const { lines } = this;
    const hasProse = lines.some((line, at) => /^#{2,} /.test(line) || (isBlank(lines[at - 1]) && isSentence(line)));
    return !this.#hasFences && !hasProse && this.#isPrompted(lines.find((line) => !isBlank(line)) ?? '');
  }

  /** The block that begins at a line, if one does. */
  blockAt(at: number): Block | undefined {
    const line = this.lines[at] as string;
    if (FENCE.test(line)) return this.#fenced(at);
    if (/^\s*<pre\b/.test(line)) return this.#preformatted(at);

    const isCode = this.#isPrompted(line) || isFileLine(line);
    if (isIndented(line) && isBlank(this.lines[at - 1]) && (isCode || this.isCommand(line))) return this.#indented(at);
    if (this.#hasFences) {
      if (this.#isLoosePrompt(line)) {
        this.#hasLoosePrompts = true;
        return this.#unmarked(at);
      }

      // Any other `#` begins a heading, and a sentence may begin with a program's name.
      const typed = promptOf(line)?.command ?? (UNFENCED.test(line) ? line.replace(/^# /, '') : '');
      const isTyped =
        /^\s*\[\w+@/.test(line) || hasCrmPrompt(line)
          ? isCode
          : isBareCommand(typed, this.isCommand) && !line.includes('`');
      return isTyped ? this.#unmarked(at) : undefined;
    }
    return isCode || isBareCommand(line, this.isCommand) ? this.#unmarked(at) : undefined;
  }

  #isLoosePrompt(line: string): boolean {
    if (!isRootLine(line, this.isCommand) || !isBareCommand(line.trim().slice(1), this.isCommand)) return false;
    return !line.includes('`') && (this.#hasLoosePrompts || UNFENCED.test(line) || /\s(--?|\/)\w/.test(line));
  }

  #promptedCommand(line: string): string | undefined {
    return isRootLine(line, this.isCommand) ? line.trim().slice(1) : promptOf(line)?.command;
  }

  #isPrompted(line: string): boolean {
    return this.#promptedCommand(line) !== undefined || innerInput(line) !== null || hasCrmPrompt(line);
  }

  #endOf(from: number, belongs: (line: string, at: number) => boolean): number {
    let end = from;
    while (end < this.lines.length && belongs(this.lines[end] as string, end)) end++;
    return end;
  }

  #fenced(at: number): Block {
    const { lines, info, end } = fencedAt(this.lines, at) as Fenced;
    return { part: codePart(at + 1, lines, info.replace(/^\{\.(?:language-)?([\w-]+).*/, '$1')), end };
  }

  #preformatted(at: number): Block {
    const end = this.#endOf(at, (line) => !line.includes('</pre>')) + 1;
    return { part: codePart(at, dedented(this.lines.slice(at, end).map(withoutHtml))), end };
  }

  #indented(at: number): Block {
    const depth = (this.lines[at] as string).search(/\S/);
    // In a list, the sentences are indented too.
    const goesOn = (line = '') => isIndented(line) && line.search(/\S/) >= depth && !isSentence(line.slice(depth));
    const end = this.#endOf(at, (line, index) => (isBlank(line) ? goesOn(this.lines[index + 1]) : isIndented(line)));
    return { part: codePart(at, dedented(this.lines.slice(at, end))), end };
  }

  /** It ends at an empty line or a sentence, unless a command, a dialogue or a file's braces are still open there. */
  #unmarked(at: number): Block {
    const { lines, isCommand } = this;
    const hasPrompts = this.#isPrompted(lines[at] as string);
    const isFile = !hasPrompts && !isBareCommand(lines[at] as string, isCommand);
    let openBraces = 0;
    let end = at;
    for (; end < lines.length; end++) {
      const line = lines[end] as string;
      const prompted = this.#promptedCommand(line);
      const command = prompted ?? (!hasPrompts && isBareCommand(line, isCommand) ? line : undefined);
      if (command !== undefined) {
        if (isFile || (!hasPrompts && prompted !== undefined)) break;
        end += wholeCommand(command.trim(), lines, end + 1).length;
        continue;
      }

      openBraces += Number(/\{\s*$/.test(line)) - Number(/^\s*\}/.test(line));
      const isInFile =
        openBraces > 0 || (hasPrompts && isFileLine(lines[end - 1] ?? '') && isFileLine(lines[end + 1] ?? ''));
      const isBreak = (isBlank(line) && !isInFile) || isSentence(line);
      const isMarkup = FENCE.test(line) || (/^#{2,} /.test(line) && !isFileLine(lines[end + 1] ?? ''));
      if (end > at && (isMarkup || (isBreak && !this.#dialogueGoesOn(end)))) break;
    }
    return { part: codePart(at, dedented(lines.slice(at, end))), end };
  }

  #dialogueGoesOn(from: number): boolean {
    const next = this.lines.slice(from, from + DIALOGUE_GAP).find((line) => isDialogue(line) || this.#isPrompted(line));
    return next !== undefined && answerIn(next) !== null;
  }
}

/** Divides Markdown, a web page's text or a terminal's transcript into prose and code. */
export function partsOf(text: string, isCommand: IsCommand): Part[] {
  const lines = text.split('\n');
  const finder = new BlockFinder(lines, isCommand);
  if (finder.isTranscript) return [codePart(0, lines)];

  const parts: Part[] = [];
  let proseFrom = 0;
  const endProse = (at: number) => {
    if (at > proseFrom) parts.push({ kind: 'prose', line: proseFrom + 1, lines: lines.slice(proseFrom, at), info: '' });
  };
  for (let at = 0; at < lines.length;) {
    const block = finder.blockAt(at);
    if (block) {
      endProse(at);
      parts.push(block.part);
      proseFrom = block.end;
    }
    at = block?.end ?? at + 1;
  }
  endProse(lines.length);
  return parts;
}
