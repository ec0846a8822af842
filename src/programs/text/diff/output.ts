import { expandTabs } from '../../kit/width';
import type { Change } from './changes';

/** Two texts that are compared. A last line without its newline is marked. */
export interface Side {
  readonly lines: readonly string[];
  readonly terminated: boolean;
  /** What stands behind `---` and `+++`. */
  readonly label: string;
}

export interface Look {
  readonly colour: boolean;
  readonly expandsTabs?: boolean;
  /** Lines around changes. */
  readonly context: number;
  /** Finds the function in which a change is, for `-p`. */
  readonly showsFunction: boolean;
}

const MISSING = '\\ No newline at end of file\n';

function line(side: Side, at: number, mark: string, look: Look, colour: string | null): string {
  const content = side.lines[at] as string;
  const text = mark + (look.expandsTabs ? expandTabs(content) : content);
  const painted = look.colour && colour !== null ? `\x1b[${colour}m${text}\x1b[0m` : text;
  return `${painted}\n${!side.terminated && at === side.lines.length - 1 ? MISSING : ''}`;
}

function paint(look: Look, code: string, text: string): string {
  return look.colour ? `\x1b[${code}m${text}\x1b[0m` : text;
}

/** `3,5`, or `3` for a single line. */
function range(from: number, to: number): string {
  return to <= from + 1 ? String(to) : `${from + 1},${to}`;
}

export function normal(old: Side, recent: Side, changes: readonly Change[], look: Look): string {
  let out = '';
  for (const { from, to, newFrom, newTo } of changes) {
    const letter = from === to ? 'a' : newFrom === newTo ? 'd' : 'c';
    out += `${paint(look, '36', range(from, to) + letter + range(newFrom, newTo))}\n`;
    for (let i = from; i < to; i++) out += line(old, i, '< ', look, '31');
    if (letter === 'c') out += '---\n';
    for (let i = newFrom; i < newTo; i++) out += line(recent, i, '> ', look, '32');
  }
  return out;
}

/** Changes whose surroundings touch are shown together. */
function hunks(old: Side, changes: readonly Change[], context: number) {
  const groups: Change[][] = [];
  for (const change of changes) {
    const last = groups.at(-1);
    if (last && change.from - (last.at(-1) as Change).to <= 2 * context) last.push(change);
    else groups.push([change]);
  }
  return groups.map((group) => {
    const [first, last] = [group[0] as Change, group.at(-1) as Change];
    const from = Math.max(0, first.from - context);
    const to = Math.min(old.lines.length, last.to + context);
    return { group, from, to, newFrom: first.newFrom - (first.from - from), newTo: last.newTo + (to - last.to) };
  });
}

function functionBefore(old: Side, at: number, look: Look): string {
  if (!look.showsFunction) return '';
  for (let i = at - 1; i >= 0; i--)
    if (/^[A-Za-z_$]/.test(old.lines[i] as string)) return ` ${(old.lines[i] as string).slice(0, 40).trimEnd()}`;
  return '';
}

export function unified(old: Side, recent: Side, changes: readonly Change[], look: Look): string {
  let out = `${paint(look, '1', `--- ${old.label}`)}\n${paint(look, '1', `+++ ${recent.label}`)}\n`;
  const count = (from: number, size: number) =>
    size === 1 ? `${from + 1}` : `${size === 0 ? from : from + 1},${size}`;
  for (const { group, from, to, newFrom, newTo } of hunks(old, changes, look.context)) {
    const place = `@@ -${count(from, to - from)} +${count(newFrom, newTo - newFrom)} @@`;
    out += `${paint(look, '36', place)}${functionBefore(old, from, look)}\n`;
    let at = from;
    for (const change of group) {
      for (; at < change.from; at++) out += line(old, at, ' ', look, null);
      for (; at < change.to; at++) out += line(old, at, '-', look, '31');
      for (let i = change.newFrom; i < change.newTo; i++) out += line(recent, i, '+', look, '32');
    }
    for (; at < to; at++) out += line(old, at, ' ', look, null);
  }
  return out;
}

export function contextual(old: Side, recent: Side, changes: readonly Change[], look: Look): string {
  let out = `${paint(look, '1', `*** ${old.label}`)}\n${paint(look, '1', `--- ${recent.label}`)}\n`;
  const place = (from: number, to: number) => (to - from <= 1 ? String(to) : `${from + 1},${to}`);
  for (const { group, from, to, newFrom, newTo } of hunks(old, changes, look.context)) {
    out += `***************${functionBefore(old, from, look)}\n*** ${place(from, to)} ****\n`;
    const show = (
      side: Side,
      start: number,
      end: number,
      marks: readonly (readonly [number, number, string])[],
      colour: string,
    ) => {
      for (let i = start; i < end; i++) {
        const mark = marks.find(([a, b]) => i >= a && i < b)?.[2] ?? ' ';
        out += line(side, i, `${mark} `, look, mark === ' ' ? null : colour);
      }
    };
    const mark = (change: Change, alone: string) =>
      change.from === change.to || change.newFrom === change.newTo ? alone : '!';
    if (group.some((change) => change.to > change.from))
      show(
        old,
        from,
        to,
        group.map((change) => [change.from, change.to, mark(change, '-')] as const),
        '31',
      );
    out += `--- ${place(newFrom, newTo)} ----\n`;
    if (group.some((change) => change.newTo > change.newFrom))
      show(
        recent,
        newFrom,
        newTo,
        group.map((change) => [change.newFrom, change.newTo, mark(change, '+')] as const),
        '32',
      );
  }
  return out;
}

/** A script for ed: from the end to the beginning, so that line numbers stay right. */
export function edScript(_old: Side, recent: Side, changes: readonly Change[]): string {
  return [...changes]
    .reverse()
    .map(({ from, to, newFrom, newTo }) => {
      const letter = from === to ? 'a' : newFrom === newTo ? 'd' : 'c';
      const text = recent.lines.slice(newFrom, newTo).map((each) => `${each}\n`);
      return `${range(from, to)}${letter}\n${letter === 'd' ? '' : `${text.join('')}.\n`}`;
    })
    .join('');
}

/** RCS's format: line numbers are those of the old text. */
export function rcsScript(_old: Side, recent: Side, changes: readonly Change[]): string {
  return changes
    .map(({ from, to, newFrom, newTo }) => {
      const removed = to > from ? `d${from + 1} ${to - from}\n` : '';
      const text = recent.lines.slice(newFrom, newTo).map((each) => `${each}\n`);
      return removed + (newTo > newFrom ? `a${to} ${newTo - newFrom}\n${text.join('')}` : '');
    })
    .join('');
}
