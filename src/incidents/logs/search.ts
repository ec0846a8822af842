import { LEVELS, type Level } from './levels';
import type { LogLine } from './parse';

export interface LogQuery {
  /** Null for all nodes. */
  readonly node: string | null;
  /** This level and the more severe ones. */
  readonly level: Level;
  /** Words that must all occur, in any case. */
  readonly search: string;
  /** The lines around this time are wanted, in Unix ms. */
  readonly time: number;
  /** Lines that are shown whatever their level, each as `file:line`. */
  readonly cited?: readonly string[];
  /** How many windows earlier or later than that. */
  readonly page: number;
}

export interface LogWindow {
  readonly lines: readonly LogLine[];
  /** The position of the first among all that match. */
  readonly start: number;
  readonly total: number;
  /** The index in `lines` of the line nearest to the wanted time. */
  readonly focus: number;
}

const WINDOW = 300;
const LEAD = 100;
/** Only lines this near the wanted time are compared with the cited ones. */
const CITED_MS = 600_000;

export function searchLog(
  all: readonly LogLine[],
  { node, level, search, time, page, cited = [] }: LogQuery,
): LogWindow {
  const levels = LEVELS.slice(0, LEVELS.indexOf(level) + 1);
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = all.filter((line) => {
    const isCited =
      cited.length > 0 && Math.abs(line.time - time) < CITED_MS && cited.includes(`${line.file}:${line.line}`);
    if (!(isCited || levels.includes(line.level)) || (node !== null && line.node !== node)) return false;
    const text = words.length > 0 ? `${line.daemon} ${line.text}`.toLowerCase() : '';
    return words.every((word) => text.includes(word));
  });
  const next = matches.findIndex((line) => line.time >= time);
  const wanted = next < 0 ? matches.length : next;
  const first = Math.max(0, Math.min(wanted - LEAD, matches.length - WINDOW));
  const start = first + page * WINDOW;
  const lines = matches.slice(Math.max(0, start), Math.max(0, start + WINDOW));
  const focus = Math.max(0, Math.min(wanted - Math.max(0, start), lines.length - 1));
  return { lines, start: Math.max(0, start), total: matches.length, focus };
}
