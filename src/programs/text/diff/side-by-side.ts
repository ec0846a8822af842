// `diff -y`, from "Showing Differences Side by Side" in the diffutils manual. Columns are padded with spaces, where GNU uses tabs.
import { cut, expandTabs, fill } from '../../kit/width';
import type { Change } from './changes';
import type { Side } from './output';

interface Columns {
  readonly width: number;
  readonly hidesCommon: boolean;
  readonly leftOnly: boolean;
}

/** The texts include their newlines. An absent line is empty. */
type Row = readonly [left: string, mark: string, right: string];

const GUTTER = ' | '.length;

const linesOf = ({ lines, terminated }: Side) =>
  lines.map((line, at) => (terminated || at < lines.length - 1 ? `${line}\n` : line));

function zip(left: readonly string[], right: readonly string[], row: (left: string, right: string) => Row): Row[] {
  return Array.from({ length: Math.max(left.length, right.length) }, (_, at) => row(left[at] ?? '', right[at] ?? ''));
}

function changedRow(left: string, right: string): Row {
  if (!left || !right) return [left, left ? '<' : '>', right];
  if (left.endsWith('\n') === right.endsWith('\n')) return [left, '|', right];
  return [left, left.endsWith('\n') ? '/' : '\\', right];
}

function formatRow([left, mark, right]: Row, width: number): string {
  const half = Math.max(0, Math.floor((width - GUTTER) / 2));
  const cell = (text: string) => cut(expandTabs(text.replace(/\r?\n$/, '')), half);
  return `${fill(cell(left), half)} ${mark} ${cell(right)}`.trimEnd() + ((left + right).includes('\n') ? '\n' : '');
}

export function sideBySide(old: Side, recent: Side, changes: readonly Change[], columns: Columns): string {
  const before = linesOf(old);
  const after = linesOf(recent);
  const commonRow = (left: string, right: string): Row =>
    columns.leftOnly || !right ? [left, '(', ''] : [left, left ? ' ' : ')', right];
  const between = (previous: Change | undefined, next: Change | undefined) =>
    columns.hidesCommon
      ? []
      : zip(before.slice(previous?.to, next?.from), after.slice(previous?.newTo, next?.newFrom), commonRow);

  const rows = changes.flatMap((change, at) => [
    ...zip(before.slice(change.from, change.to), after.slice(change.newFrom, change.newTo), changedRow),
    ...between(change, changes[at + 1]),
  ]);
  return [...between(undefined, changes[0]), ...rows].map((row) => formatRow(row, columns.width)).join('');
}
