import { entryOf } from '../../../../../kernel/records';
import { cutPattern, type Pattern } from '../pattern';
import { matchesIn } from '../search';
import type { ExCall } from './command';
import { toLine } from './lines';
import { ExError } from './range';

/** What a replacement puts in for a match: `&`, `\1`, `\u` … */
function expand(replacement: string, match: RegExpExecArray, last: string): string {
  let text = '';
  let change: 'u' | 'l' | 'U' | 'L' | null = null;
  const put = (part: string) => {
    if (change === 'U' || change === 'L') text += change === 'U' ? part.toUpperCase() : part.toLowerCase();
    else if (change && part !== '') {
      text += (change === 'u' ? part.charAt(0).toUpperCase() : part.charAt(0).toLowerCase()) + part.slice(1);
      change = null;
    } else text += part;
  };
  for (const [part, behind] of replacement.matchAll(/\\([\s\S])|[\s\S]/gu)) {
    if (behind === undefined) put(part === '&' ? match[0] : part === '~' ? last : part === '\r' ? '\n' : part);
    else if (/\d/.test(behind)) put(match[Number(behind)] ?? '');
    else if (/[uUlL]/.test(behind)) change = behind as 'u';
    else if (/[eE]/.test(behind)) change = null;
    else put(entryOf({ r: '\n', n: '\0', t: '\t' }, behind) ?? behind);
  }
  return text;
}

interface Substitution {
  readonly pattern: Pattern;
  readonly replacement: string;
  readonly flags: string;
}

const remembered = new WeakMap<object, Substitution>();

function read(call: ExCall): { substitution: Substitution; count: number | null } {
  const { session, args } = call;
  const { editor } = session;
  const separator = args.charAt(0);
  const before = remembered.get(editor);
  if (separator === '' || /[\w\s"|&]/.test(separator)) {
    const [, flags = '', count] = /^([&cegiInp#r]*)\s*(\d*)$/.exec(args) ?? [];
    if (!before) throw new ExError('E35: No previous regular expression');
    return { substitution: { ...before, flags }, count: count ? Number(count) : null };
  }
  const cut = cutPattern(args.slice(1), separator);
  const end = cut.rest === null ? { pattern: '', rest: null } : cutReplacement(cut.rest, separator);
  const options = /^([&cegiInp#r]*)\s*(\d*)\s*$/.exec(end.rest ?? '');
  if (!options) throw new ExError(`E488: Trailing characters: ${(end.rest ?? '').replace(/^[&cegiInp#r]*/, '')}`);
  const [, flags = '', count = ''] = options;
  const cased = flags.includes('i') ? `\\c${cut.pattern}` : flags.includes('I') ? `\\C${cut.pattern}` : cut.pattern;
  if (cut.pattern !== '' && !editor.setPattern(cased)) throw new ExError(editor.message.text);
  if (!editor.pattern) throw new ExError('E35: No previous regular expression');
  const pattern = { ...editor.pattern, source: cut.pattern || editor.pattern.source };
  editor.pattern = pattern;
  return { substitution: { pattern, replacement: end.pattern, flags }, count: count === '' ? null : Number(count) };
}

function cutReplacement(text: string, separator: string): { pattern: string; rest: string | null } {
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '\\') at++;
    else if (text[at] === separator) {
      return { pattern: text.slice(0, at).replaceAll(`\\${separator}`, separator), rest: text.slice(at + 1) };
    }
  }
  return { pattern: text, rest: null };
}

/** `:s/pattern/replacement/flags`. */
export async function substitute(call: ExCall): Promise<void> {
  const { session, range } = call;
  const { editor } = session;
  const { surface } = editor;
  const { substitution, count } = read(call);
  const { pattern, replacement, flags } = substitution;
  remembered.set(editor, substitution);
  const [from, upTo] = count === null ? [range.from, range.to] : [range.to, range.to + count - 1];
  let [to, done, touched, last] = [Math.min(upTo, surface.lastLine()), 0, 0, -1];
  let confirms = flags.includes('c');
  let ended = false;
  for (let line = from; line <= to && !ended; line++) {
    let start = 0;
    const doneBefore = done;
    for (;;) {
      const found = matchesIn(editor.buffer.document.lines, line, pattern).find(([at]) => at >= start);
      if (!found) break;
      const text = surface.getLine(line);
      let answer = 'y';
      if (confirms) {
        surface.setCursor(line, found[0]);
        answer = await session.confirm(`replace with ${replacement} (y/n/a/q/l/^E/^Y)?`, 'ynaql');
        if (answer === 'a') confirms = false;
      }
      ended = answer === 'q' || answer === 'l';
      if (answer === 'y' || answer === 'a' || answer === 'l') {
        done++;
        last = line;
        if (!flags.includes('n')) {
          pattern.regex.lastIndex = found[0];
          const whole = pattern.spansLines ? editor.buffer.document.lines.slice(line).join('\n') : text;
          const match = pattern.regex.exec(whole) as RegExpExecArray;
          const put = expand(replacement, match, editor.replacement);
          const reached = match[0].split('\n');
          const before = surface.lineCount();
          const endAt =
            reached.length === 1
              ? { line, ch: found[1] }
              : { line: line + reached.length - 1, ch: (reached.at(-1) as string).length };
          surface.replaceRange(put, { line, ch: found[0] }, endAt);
          const grown = surface.lineCount() - before;
          to += grown;
          const added = put.split('\n');
          line += added.length - 1;
          last = line;
          start = added.length === 1 ? found[0] + put.length : (added.at(-1) as string).length;
        } else start = found[1];
      } else start = found[1];
      if (found[0] === found[1]) start++;
      if (ended || !flags.includes('g') || start > surface.getLine(line).length) break;
    }
    if (done > doneBefore) touched++;
  }
  editor.replacement = replacement;
  if (done === 0) {
    if (!flags.includes('e') && !ended && !flags.includes('c')) {
      throw new ExError(`E486: Pattern not found: ${pattern.source}`);
    }
    return;
  }
  editor.highlights = true;
  if (flags.includes('n'))
    editor.say(`${done} match${done === 1 ? '' : 'es'} on ${touched} line${touched === 1 ? '' : 's'}`);
  else {
    surface.setCursor(last, 0);
    if (done > 2) editor.say(`${done} substitutions on ${touched} line${touched === 1 ? '' : 's'}`);
    else if (flags.includes('c')) editor.say('');
  }
}

/** `:g/pattern/command`: for each line that it matches, or with `!` for each that it doesn't. */
export async function globally(call: ExCall): Promise<void> {
  const { session, range, args, force } = call;
  const { editor } = session;
  const { surface } = editor;
  const separator = args.charAt(0);
  if (separator === '') throw new ExError('E148: Regular expression missing from global');
  const { pattern: source, rest } = cutPattern(args.slice(1), separator);
  if (source !== '' && !editor.setPattern(source)) throw new ExError(editor.message.text);
  const { pattern } = editor;
  if (!pattern) throw new ExError('E35: No previous regular expression');
  const [from, to] = range.given === 0 ? [0, surface.lastLine()] : [range.from, range.to];
  const { lines } = editor.buffer.document;
  const chosen: ReturnType<typeof surface.setBookmark>[] = [];
  for (let line = from; line <= to; line++) {
    if (matchesIn(lines, line, pattern).length > 0 !== force) chosen.push(surface.setBookmark({ line, ch: 0 }));
  }
  if (chosen.length === 0) {
    throw new ExError(
      force ? `Pattern found in every line: ${pattern.source}` : `Pattern not found: ${pattern.source}`,
    );
  }
  const command = rest?.trim() || 'p';
  if (/^p(rint)?$/.test(command)) {
    await session.tell(chosen.map((mark) => surface.getLine(mark.find()?.line ?? 0)));
    return;
  }
  const before = surface.lineCount();
  for (const mark of chosen) {
    const place = mark.find();
    mark.clear();
    if (!place) continue;
    surface.setCursor(place.line, 0);
    await session.execute(command);
  }
  const difference = surface.lineCount() - before;
  if (editor.buffer.document.isEmpty) editor.say('--No lines in buffer--');
  else if (Math.abs(difference) > 2) editor.say(`${Math.abs(difference)} ${difference > 0 ? 'more' : 'fewer'} lines`);
  toLine(session, surface.getCursor().line);
}
