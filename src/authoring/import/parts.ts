import type { IsCommand } from './known-commands';
import { innerInput, isRootLine, promptOf } from './prompt';

/** A stretch of an exercise. */
export interface Part {
  readonly kind: 'prose' | 'code';
  /** The line of the file at which `lines` begin, from 1. */
  readonly line: number;
  /** Of code: without its fences and indentation. */
  readonly lines: readonly string[];
  /** What follows the opening fence. */
  readonly info: string;
}

const FENCE = /^((?:\s|>)*)(`{3,}|~{3,})([^`]*)$/;

const isBlank = (line = '') => line.trim() === '';

function dedented(lines: readonly string[]): string[] {
  const depth = Math.min(...lines.filter((line) => !isBlank(line)).map((line) => line.search(/\S/)));
  return lines.map((line) => line.slice(depth));
}

/** Divides Markdown, or a terminal's transcript, into prose and code. */
export function partsOf(text: string, isCommand: IsCommand): Part[] {
  const lines = text.split('\n');
  const isPrompted = (line: string) =>
    promptOf(line) !== null || innerInput(line) !== null || isRootLine(line, isCommand);
  const hasFences = lines.some((line) => FENCE.test(line));
  const isTranscript =
    !hasFences && !lines.some((line) => /^#{2,} /.test(line)) && isPrompted(lines.find((line) => !isBlank(line)) ?? '');
  if (isTranscript) return [{ kind: 'code', line: 1, lines, info: '' }];

  const parts: Part[] = [];
  let prose: string[] = [];
  const addCode = (at: number, code: readonly string[], info = '') => {
    parts.push({ kind: 'code', line: at + 1, lines: code, info });
  };
  const endProse = (at: number) => {
    if (prose.length > 0) parts.push({ kind: 'prose', line: at + 1 - prose.length, lines: prose, info: '' });
    prose = [];
  };
  const endOf = (from: number, belongs: (line: string, at: number) => boolean) => {
    let end = from;
    while (end < lines.length && belongs(lines[end] as string, end)) end++;
    return end;
  };

  for (let at = 0; at < lines.length; ) {
    const line = lines[at] as string;
    const [, margin = '', marker, info = ''] = FENCE.exec(line) ?? [];
    const isIndented = /^( {4}|\t)/.test(line) && isBlank(lines[at - 1]) && (isPrompted(line) || isCommand(line));
    if (marker) {
      const end = endOf(
        at + 1,
        (inner) => !(FENCE.exec(inner)?.[2]?.startsWith(marker) && isBlank(FENCE.exec(inner)?.[3])),
      );
      endProse(at);
      const inset = new RegExp(`^[\\s>]{0,${margin.length}}`);
      addCode(
        at + 1,
        lines.slice(at + 1, end).map((inner) => inner.replace(inset, '')),
        info.trim(),
      );
      at = end + 1;
    } else if (isIndented || (!hasFences && isPrompted(line))) {
      const indented = (each = '') => /^( {4}|\t)/.test(each);
      const end = isIndented
        ? endOf(at, (inner, index) => indented(inner) || (isBlank(inner) && indented(lines[index + 1])))
        : endOf(at, (inner) => !isBlank(inner) && !/^#{2,} /.test(inner));
      endProse(at);
      addCode(at, dedented(lines.slice(at, end)));
      at = end;
    } else {
      prose.push(line);
      at++;
    }
  }
  endProse(lines.length);
  return parts;
}
