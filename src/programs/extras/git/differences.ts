import { counted } from '../../kit/text';
import { linesOf } from '../../system/coreutils/common';
import { changesBetween } from '../../text/diff/changes';
import { unified } from '../../text/diff/output';
import { changedPaths, type Entry, type Objects, same, short, type Tree } from './objects';

/** What became of one file. */
export interface Difference {
  readonly letter: 'A' | 'D' | 'M' | 'R';
  readonly from: string;
  readonly path: string;
  readonly old: Entry | undefined;
  readonly recent: Entry | undefined;
}

/** A file counts as renamed where its content is the same. */
export function differences(a: Tree, b: Tree, paths = changedPaths(a, b)): Difference[] {
  const gone = new Set(paths.filter((path) => !b.has(path)));
  return paths
    .map((path): Difference => {
      const [old, recent] = [a.get(path), b.get(path)];
      if (old) return { letter: recent ? 'M' : 'D', from: path, path, old, recent };
      const from = [...gone].find((each) => same(a.get(each), recent)) ?? path;
      return { letter: gone.delete(from) ? 'R' : 'A', from, path, old: a.get(from), recent };
    })
    .filter(({ letter, path }) => letter !== 'D' || gone.has(path));
}

/** With their ends: a last line without one is another line. */
export const wholeLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

function compare(objects: Objects, { old, recent }: Difference) {
  const [before, after] = [objects.content(old?.id), objects.content(recent?.id)];
  const isBinary = (before + after).includes('\0');
  return { before, after, isBinary, changes: isBinary ? [] : changesBetween(wholeLines(before), wholeLines(after)) };
}

export function patchText(objects: Objects, difference: Difference, context: number, colour: boolean): string {
  const { from, path, old, recent } = difference;
  let text = `diff --git a/${from} b/${path}\n`;
  if (from !== path) return `${text}similarity index 100%\nrename from ${from}\nrename to ${path}\n`;
  if (!old || !recent) text += `${old ? 'deleted' : 'new'} file mode ${(old ?? recent)?.mode}\n`;
  else if (old.mode !== recent.mode) text += `old mode ${old.mode}\nnew mode ${recent.mode}\n`;
  if (old?.id === recent?.id) return text;
  const ids = [old, recent].map((entry) => short(entry?.id ?? '0000000')).join('..');
  text += `index ${ids}${old?.mode === recent?.mode ? ` ${old?.mode}` : ''}\n`;
  const { before, after, isBinary, changes } = compare(objects, difference);
  const [a, b] = [old ? `a/${path}` : '/dev/null', recent ? `b/${path}` : '/dev/null'];
  if (isBinary) return `${text}Binary files ${a} and ${b} differ\n`;
  const side = (content: string, label: string) => ({
    lines: linesOf(content),
    terminated: content.endsWith('\n'),
    label,
  });
  if (changes.length === 0) return text;
  return text + unified(side(before, a), side(after, b), changes, { colour, context, showsFunction: true });
}

const nameOf = ({ from, path }: Difference) => (from === path ? path : `${from} => ${path}`);

/** `--stat`: a bar for each file, and the line that sums them up. */
export function statistics(objects: Objects, all: readonly Difference[]): { bars: string; total: string } {
  const rows = all.map((difference) => {
    const { changes, isBinary } = compare(objects, difference);
    const plus = changes.reduce((sum, { newFrom, newTo }) => sum + newTo - newFrom, 0);
    const minus = changes.reduce((sum, { from, to }) => sum + to - from, 0);
    return { name: nameOf(difference), plus, minus, count: isBinary ? 'Bin' : String(plus + minus) };
  });
  const widest = (key: 'name' | 'count') => Math.max(...rows.map((row) => row[key].length));
  const [names, counts] = [widest('name'), widest('count')];
  const scale = Math.min(
    1,
    Math.max(6, 74 - names - counts) / Math.max(...rows.map(({ plus, minus }) => plus + minus)),
  );
  const bar = (sign: string, lines: number) => sign.repeat(Math.ceil(lines * scale));
  const bars = rows.map(
    ({ name, count, plus, minus }) =>
      ` ${name.padEnd(names)} | ${count.padStart(counts)} ${bar('+', plus)}${bar('-', minus)}`,
  );
  const sum = (key: 'plus' | 'minus') => rows.reduce((total, row) => total + row[key], 0);
  const parts = [`${counted(rows.length, 'file')} changed`];
  if (sum('plus') > 0 || sum('minus') === 0) parts.push(`${counted(sum('plus'), 'insertion')}(+)`);
  if (sum('minus') > 0 || sum('plus') === 0) parts.push(`${counted(sum('minus'), 'deletion')}(-)`);
  return {
    bars: bars.map((line) => `${line.trimEnd()}\n`).join(''),
    total: rows.length > 0 ? ` ${parts.join(', ')}\n` : '',
  };
}

/** What a commit or a merge says of its files. */
export function summary(objects: Objects, from: string | undefined, to: string, withBars: boolean): string {
  const all = differences(objects.files(from), objects.files(to));
  const { bars, total } = statistics(objects, all);
  const lines = all.map((difference) => {
    const { letter, path, old, recent } = difference;
    if (letter === 'R') return ` rename ${nameOf(difference)} (100%)\n`;
    if (!old || !recent) return ` ${old ? 'delete' : 'create'} mode ${(old ?? recent)?.mode} ${path}\n`;
    return old.mode === recent.mode ? '' : ` mode change ${old.mode} => ${recent.mode} ${path}\n`;
  });
  return (withBars ? bars : '') + total + lines.join('');
}
