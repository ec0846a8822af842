/** Reads one log file into lines with a time, a node, a daemon and a level. */

import { shortNode } from '../../analysis/why/sentence';
import { COMPONENT_NAME, componentOf } from './components';
import { statesFailure } from './importance';
import type { Level } from './levels';
import { detached, type LogFile } from './log-file';
import type { Stamp } from './stamp';
import { type Entry, entriesOf } from './unwrap';
import { statementIn } from './wordings';

export interface LogLine {
  /** Unix ms. */
  time: number;
  /** Without its domain. */
  readonly node: string;
  readonly daemon: string;
  level: Level;
  text: string;
  /** Where it stands: the file's path, and the line's number from 1. */
  readonly file: string;
  readonly line: number;
  /** How much later than `time` it may have been written, in ms. */
  readonly blur: number;
  /** It has no stamp, and takes its time, daemon and level from the line above. */
  readonly isUnstamped?: true;
}

/** The lines of one file that are in one format. People paste several logs into a file. */
export interface Log {
  /** Until the log is aligned, and unless it states its `zone`, their times are those of the writer's clock. */
  readonly lines: LogLine[];
  /** How far the writer's clock is ahead of UTC, in ms. */
  zone: number | null;
  /** Its stamps have fractions of a second. */
  readonly isPrecise: boolean;
  readonly kind: Stamp['kind'];
  /** How many lines each host has, including those that were not kept. */
  readonly counts: Map<string, number>;
  /** Corosync's lines in syslog and the journal, which state no level. */
  readonly unlevelled: Set<LogLine>;
}

const LEVEL = '(emerg|alert|crit|err|error|warn|warning|notice|info|debug|trace)';
const FACILITY = String.raw`[<[]?(?:\w+[.:])?(?:emerg|alert|crit|err|error|warn|warning|notice|info|debug)[>\]]?`;
/** What follows the stamp. The groups are the node, the daemon, the level and the message. */
const LAYOUTS = [
  // pacemaker.log
  String.raw`(?:(\S+) +)?([^\s[]+) *\[\d+\] +(?:\([^)]+\)\s*)?${LEVEL}: (.*)`,
  // corosync.log, and Pacemaker 1.1 in it
  String.raw`\[\d+\] (?:(\S+) +)?? *([\w-]+?):? *(?:\([^)]*\) +)?${LEVEL}:? +(?:\w+:\s+)?(.*)`,
  String.raw`()()(?:corosync +)?(?:${LEVEL} +)?(\[(?:[A-Z]+ *\]|[A-Z ]{6} ).*)`,
  // Pacemaker 1.1.7 and older
  String.raw`(\S+) (\S+): \[\d+\]: (\w+): (.*)`,
  // syslog and the journal, without and with the host
  String.raw`()([^\s:[]+)(?:\[\d+\])?:\s+(?:${LEVEL}: )?(.*)`,
  String.raw`(\S+) +(\S+?)(?:\[\d+\])?:\s+(?:${LEVEL}: )?(.*)`,
  // A facility or a level beside the host, as in BusyBox and many templates of rsyslog
  String.raw`(?:${FACILITY} +)?(?:(\S+) +)??(?:${FACILITY} +)?([^\s:[]+)(?:\[\d+\])?:\s+(?:${LEVEL}: +)?(.*)`,
  // Any other header, if it ends with a program of the cluster and its process or level
  String.raw`()(?:.{0,120}?[\s|])??(${COMPONENT_NAME})(?=:? *\[\d+\]|: +${LEVEL.replace('(', '(?:')}:)(?::? *\[\d+\])?:?\s+(?:\(\S+\)\s+)?(?:${LEVEL}: +)?(.*)`,
].map((source) => new RegExp(`^${source}`, 's'));

export function levelOf(stated: string | undefined, text: string): Level {
  const word = stated?.toLowerCase() ?? /^(CRIT|ERROR|WARNING|DEBUG):/.exec(text)?.[1]?.toLowerCase() ?? 'notice';
  if (word === 'notice') return word;
  if (word.startsWith('warn')) return 'warning';
  return ['info', 'debug', 'trace'].includes(word) ? 'info' : 'error';
}

const HALF_YEAR_MS = 183 * 24 * 3600 * 1000;

const SHARED_TEXTS_MAX = 50_000;

/** The quorum device and its server, run in the foreground, print only a level that is padded to eight columns. */
const PADDED_LEVEL = new RegExp(String.raw`^(?=[a-z ]{7} )${LEVEL}(?: {2,}|(?<=warning) )(?![ []|.*\[\d+\]:)(.*)`);

/** In an application's own log, its level or process id stands where syslog has the program or the host. */
const isMisread = (host = '', daemon = '') =>
  /^(?:LOG|FATAL|PANIC|ERROR|WARN(?:ING)?|INFO|DEBUG|DETAIL|HINT|Error|Warning)$/.test(daemon) ||
  (/^(?:\[|\d+$|(?:ERROR|WARN(?:ING)?|INFO|DEBUG)$)/.test(host) && !componentOf(daemon) && daemon !== 'kernel');

export function fieldsIn(rest: string) {
  const [, padded, message = ''] = PADDED_LEVEL.exec(rest) ?? [];
  if (padded) return { host: undefined, daemon: '', level: padded, text: message.trim(), isDetailed: false };
  // A fence agent that is run by hand prints only a level, which would pass for a program's name.
  const layouts = /^(?:ERROR|WARNING|INFO|DEBUG): /.test(rest) ? [] : LAYOUTS;
  for (const [layout, pattern] of layouts.entries()) {
    const [matched, host, daemon, level, text = ''] = pattern.exec(rest) ?? [];
    if (matched && !isMisread(host, daemon))
      return { host, daemon: daemon || 'corosync', level, text: text.trim(), isDetailed: layout < 2 };
  }
  return { host: undefined, daemon: '', level: undefined, text: rest.trim(), isDetailed: false };
}

const BREAKS_TRIED_MAX = 4;

/** Of the readings of a wrapped line, the likeliest that makes sense. A `remainder` was no part of the line after all. */
function fieldsOf({ text, alternative, breaks, line }: Entry): ReturnType<typeof fieldsIn> & { remainder?: Row } {
  const likely = fieldsIn(text);
  if (alternative === null || statementIn(likely)) return likely;
  const other = fieldsIn(alternative);
  if (statementIn(other)) return other;
  for (const [at, end] of [...breaks.slice(0, BREAKS_TRIED_MAX).entries()].reverse()) {
    const alone = fieldsIn(text.slice(0, end));
    if (statementIn(alone)) return { ...alone, remainder: { text: text.slice(end).trim(), line: line + at + 1 } };
  }
  return likely;
}

type Row = Pick<LogLine, 'text' | 'line'>;

interface ParseOptions {
  /** How many rows to skip. */
  readonly skipped: number;
  /** A stamp without a year gets the one that puts it nearest to this time, so a log may run through New Year. */
  readonly near: number;
  /** For lines without a host. */
  writer(): string;
  /** Other lines are kept only where they show what the log covers: each daemon's first, and the last before a boot or the end. */
  isNeeded(line: LogLine): boolean;
}

/** No node boots in less. */
const PAUSE_MS = 5_000;

export function parseLog(file: LogFile, { skipped, near, writer, isNeeded }: ParseOptions): Log[] {
  const year = new Date(near).getUTCFullYear();
  const logs = new Map<string, Log>();
  const shared = textPool();
  const seen = new Set<string>();
  // Entries are emptied, not deleted. A map that shrinks leaves its old tables behind, and they would keep every piece of the file alive.
  const held = new Map<string, { log: Log; line: LogLine } | null>();
  // A copy is kept. Engines put all objects from one place in the code into long-lived memory if many of them survive,
  // and there the dropped lines would hold on to their pieces of the file.
  const keep = (log: Log, { time, node, daemon, level, text, line, blur, isUnstamped }: LogLine) => {
    const copy: LogLine = { time, node, daemon, level, text: shared(text), file: file.path, line, blur };
    log.lines.push(isUnstamped ? { ...copy, isUnstamped } : copy);
    return copy;
  };
  const add = (log: Log, line: LogLine, isUnlevelled = false) => {
    const { node, daemon, level, time } = line;
    log.counts.set(node, (log.counts.get(node) ?? 0) + 1);
    const last = held.get(node);
    if (last && Math.abs(time - last.line.time) > PAUSE_MS && /^(kernel|journal)$/.test(daemon))
      keep(last.log, last.line);
    const kind = `${node} ${daemon} ${level}`;
    if (seen.has(kind) && !isNeeded(line)) return void held.set(node, { log, line });
    held.set(node, null);
    seen.add(kind);
    const kept = keep(log, line);
    if (isUnlevelled) log.unlevelled.add(kept);
  };
  let previous: { log: Log; line: LogLine } | undefined;
  // The journal marks a boot without a stamp. It belongs to the line that follows.
  let boot: string | null = null;
  const leadingErrors: Row[] = [];
  for (const entry of entriesOf(file)) {
    const { stamp } = entry;
    if (entry.line <= skipped) continue;
    if (!stamp) {
      const text = entry.text.trim();
      if (/^-- (Boot|Reboot)\b/.test(text)) boot = text;
      else if (previous && text !== '')
        add(previous.log, { ...previous.line, text, line: entry.line, isUnstamped: true });
      else if (statesFailure(text)) leadingErrors.push({ text: detached(text), line: entry.line });
      continue;
    }
    const { zone, kind, hasFraction } = stamp;
    const distance = stamp.wallTime(year) - near;
    const wallTime = stamp.wallTime(Math.abs(distance) > HALF_YEAR_MS ? year - Math.sign(distance) : year);
    const { host, daemon, level, text, isDetailed, remainder } = fieldsOf(entry);
    const format = `${kind} ${zone === null} ${hasFraction} ${isDetailed}`;
    const log: Log = logs.get(format) ?? {
      lines: [],
      zone,
      isPrecise: hasFraction,
      kind,
      counts: new Map(),
      unlevelled: new Set(),
    };
    logs.set(format, log);
    log.zone = zone;
    const line: LogLine = {
      time: wallTime - (zone ?? 0),
      node: host ? shared(shortNode(host)) : (previous?.line.node ?? writer()),
      daemon: shared(daemon),
      level: levelOf(level, text),
      text,
      file: file.path,
      line: entry.line,
      blur: hasFraction ? 0 : 999,
    };
    if (boot) add(log, { ...line, daemon: 'journal', level: 'notice', text: boot, line: entry.line - 1 });
    boot = null;
    for (const row of leadingErrors.splice(0))
      add(log, { ...line, ...row, daemon: '', level: 'error', isUnstamped: true });
    add(log, line, !level && daemon === 'corosync');
    if (remainder) add(log, { ...line, ...remainder, isUnstamped: true });
    previous = { log, line };
  }
  for (const last of held.values()) if (last) keep(last.log, last.line);
  return [...logs.values()];
}

/** Logs repeat themselves, so equal texts share one string. */
function textPool(): (text: string) => string {
  const pool = new Map<string, string>();
  return (text) => {
    const known = pool.get(text);
    if (known !== undefined) return known;
    if (pool.size === SHARED_TEXTS_MAX) pool.clear();
    const copy = detached(text);
    pool.set(copy, copy);
    return copy;
  };
}
