/** Sorts unpacked files by what they contain. */

import { baseName } from '../../machine/files';
import { CIB_BYTES_MAX, MEGABYTE } from '../limits';
import { type LogFile, textIn } from '../logs/log-file';
import { readStamp } from '../logs/stamp';
import { isUntimedLog, mayBeUntimedLog } from '../logs/untimed';
import { comesFromCrm, type Pasted, readPasted } from '../pasted';
import type { DrbdState } from '../pasted/drbd';
import { type Line, linesOf, placesOf } from '../pasted/lines';
import { promptIn } from '../pasted/prompts';
import { type Output, splitOutputs } from '../pasted/split';
import { drbdStatesIn, programsIn, quorumLinesIn, unrelatedOutput } from '../pasted/terminal';
import { IncidentError } from '../problems';
import type { GivenFile, TextFile } from './unpack';

export interface Contents {
  readonly cibs: TextFile[];
  readonly logs: LogFile[];
  /** Excerpts of logs without time stamps. */
  readonly untimed: LogFile[];
  readonly corosyncConfs: TextFile[];
  /** The XML of crm_mon. */
  readonly statuses: TextFile[];
  /** The paths of the files that are none of these. */
  readonly unknown: string[];
  /** Those of the files in archives and folders that hold nothing. */
  readonly empty: string[];
  readonly errors: IncidentError[];
  /** The text of status and configuration commands. Its CIB is among `cibs`. */
  readonly pasted: Pasted;
  /** What pasted text says of DRBD's state. */
  readonly drbd: readonly DrbdState[];
  /** The user works with the crm shell, and may not have pcs. */
  readonly usesCrm: boolean;
}

type SortedFiles = Omit<Contents, 'pasted' | 'drbd' | 'usesCrm'>;

const CIB_START = /(?<=^[ \t]*|>)<cib[\s>]/m;
const CONFIGURATION_START = /^[ \t]*<configuration>\s*<crm_config/m;
const STATUS_XML = /<(?:crm_mon|pacemaker-result)\s[^>]*>\s*<summary>/;
const COROSYNC_CONF = /^[ \t]*(?:totem|nodelist)\s*\{/m;
/** journalctl prints `-- No entries --`. */
const BLANK_ROW = /^(?:-- .* --)?$|^\s*$/;
const HEAD_BYTES = 65_536;
const PASTED_MAX = 100;
/** A larger file is not searched for the output of commands. */
const PASTED_BYTES_MAX = 4 * MEGABYTE;
/** A prompt or a date above pasted output may look like a line of a log. */
const STAMPS_MIN = 3;
/** What crm_report, crmsh and sos write beside the files that are read. It repeats them, or is not about the cluster. */
const COMPANIONS =
  /^(?:(?:events|analysis|cib|crm_mon|crm_verify|members|sysinfo|sysstats|description|permissions|backtraces|time|dlm_dump|drbd_info|ocfs2|sbd|ccm_tool|corosync-blackbox-live)\.txt|corosync\.(?:dump|quorum)|report\.(?:summary|out)|\.env|collector|RUNNING|STOPPED|DC)$/;

export function contentsOf(given: readonly GivenFile[]): Contents {
  const parts = given.filter(({ chunks }) => !chunks).map(terminalPartsOf);
  const contents = sorted(
    parts.flatMap(({ files }) => files),
    // An archive has many other files that mention the cluster.
    (file) => (file.isFromArchive ? isUntimedLog(file) : mayBeUntimedLog(file)),
  );
  contents.logs.push(...given.filter(({ chunks }) => chunks));
  const outputs = parts.flatMap((part) => part.outputs);
  const pasted = readPasted(
    outputs,
    parts.flatMap(({ prose }) => prose),
    contents.cibs.length > 0,
    parts.flatMap(({ quorumLines = [] }) => quorumLines),
  );
  if (pasted.cib) contents.cibs.push({ ...pasted.cib, isFromArchive: false });
  else if (contents.cibs.length + pasted.statuses.length === 0 && outputs.length > 0 && pasted.unread[0])
    contents.errors.push(new IncidentError('unreadable-text', pasted.unread[0].file, placesOf(pasted.unread)));

  const programs = parts.flatMap((part) => part.programs);
  return { ...contents, pasted, drbd: parts.flatMap(({ drbd }) => drbd), usesCrm: comesFromCrm(outputs, programs) };
}

interface Parts {
  readonly files: GivenFile[];
  readonly outputs: Output[];
  readonly prose: Line[];
}

/** A file that somebody chose may be a copy of a terminal, with the output of any command. */
function terminalPartsOf(file: GivenFile): Parts & { programs: string[]; drbd: DrbdState[]; quorumLines?: Line[] } {
  if (file.isFromArchive || file.bytes.length > PASTED_BYTES_MAX) return { ...partsOf(file), programs: [], drbd: [] };

  const lines = linesOf(file.path, textIn(file.bytes));
  const { states, used } = drbdStatesIn(lines);
  const found = { programs: programsIn(lines), drbd: states, quorumLines: quorumLinesIn(lines) };
  const isOnlyDrbd = used.length > 0 && used.length === lines.filter(({ text }) => text && !promptIn(text)).length;
  if (isOnlyDrbd) return { ...found, files: [], outputs: [], prose: [] };

  const parts = partsOf(without(file, used));
  const [log] = sorted(parts.files, () => false).logs;
  if (!log) return { ...found, ...parts };

  const taken = new Set([...used, ...parts.outputs.flatMap((output) => output.lines)].map(({ number }) => number));
  const unrelated = unrelatedOutput(lines.filter(({ number }) => !taken.has(number)));
  return { ...found, ...parts, files: parts.files.map((each) => without(each, unrelated)), prose: unrelated };
}

/** The other lines keep their numbers. */
function without(file: GivenFile, lines: readonly Line[]): GivenFile {
  if (lines.length === 0) return file;

  const numbers = new Set(lines.map(({ number }) => number));
  const rows = textIn(file.bytes)
    .split('\n')
    .map((row, at) => (numbers.has(at + 1) ? '' : row));
  return { ...file, bytes: new TextEncoder().encode(rows.join('\n')) };
}

/** Takes the output of commands out of a file. What remains, such as a log, keeps the numbers of its lines. */
function partsOf(file: GivenFile): Parts {
  const whole = { files: [file], outputs: [], prose: [] };
  const { path, bytes, time, isFromArchive } = file;
  if (bytes.length > PASTED_BYTES_MAX || (isFromArchive && COMPANIONS.test(baseName(path)))) return whole;
  const text = textIn(bytes);
  if (isFromArchive && (text.startsWith('<') || countStamps(text) >= STAMPS_MIN)) return whole;
  // A script in an archive may have a sample status in its comments.
  const { outputs, others } = splitOutputs(path, text, time, !isFromArchive);
  if (outputs.every(({ kind }) => kind === 'corosync')) return whole;
  const only = (lines: readonly Line[]) => {
    const numbers = new Set(lines.map(({ number }) => number));
    const rows = text.split('\n').map((row, at) => (numbers.has(at + 1) ? row : ''));
    return { ...file, bytes: new TextEncoder().encode(rows.join('\n')) };
  };
  const conf = outputs.findLast(({ kind }) => kind === 'corosync');
  const rest = only(others);
  const { unknown, empty } = sorted([rest], isUntimedLog);
  const isProse = unknown.length + empty.length > 0;
  return {
    files: [...(conf ? [only(conf.lines)] : []), ...(isProse ? [] : [rest])],
    outputs,
    prose: isProse ? others : [],
  };
}

function sorted(files: readonly GivenFile[], isUntimed: (file: LogFile) => boolean): SortedFiles {
  const contents: SortedFiles = {
    cibs: [],
    logs: [],
    untimed: [],
    corosyncConfs: [],
    statuses: [],
    unknown: [],
    empty: [],
    errors: [],
  };
  for (const { bytes, ...file } of files) {
    const name = baseName(file.path);
    // Without its zeros and its mark, the beginning of UTF-16 reads as ASCII.
    const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).replace(/[\0\ufffd]/g, '');
    const refuse = (kind: IncidentError['kind']) => contents.errors.push(new IncidentError(kind, file.path));
    const cibAt = head.search(CIB_START);
    const isCib =
      (cibAt >= 0 || CONFIGURATION_START.test(head)) &&
      countStamps(cibAt < 0 ? head : head.slice(0, cibAt)) < STAMPS_MIN;
    if (isCib && bytes.length > CIB_BYTES_MAX) refuse('cib-too-large');
    else if (isCib) contents.cibs.push(...cibsIn(textIn(bytes)).map((text) => ({ ...file, text })));
    else if (STATUS_XML.test(head)) contents.statuses.push({ ...file, text: textIn(bytes) });
    else if (file.isFromArchive && COMPANIONS.test(name)) continue;
    else if (file.isFromArchive && bytes.length <= HEAD_BYTES && head.split('\n').every((row) => BLANK_ROW.test(row)))
      contents.empty.push(file.path);
    else if (countStamps(head) >= STAMPS_MIN) contents.logs.push({ ...file, bytes });
    else if (COROSYNC_CONF.test(head)) contents.corosyncConfs.push({ ...file, text: textIn(bytes) });
    else if (countStamps(head) > 0) contents.logs.push({ ...file, text: textIn(bytes) });
    else if (/^pe-(input|warn|error)-\d+(\.bz2)?$/.test(name)) refuse('damaged');
    else if (bytes.length <= PASTED_BYTES_MAX && isUntimed({ ...file, text: head }))
      contents.untimed.push({ ...file, bytes });
    else contents.unknown.push(file.path);
  }
  return contents;
}

function countStamps(text: string): number {
  let count = 0;
  for (const [line] of text.matchAll(/[^\r\n]+/g)) if (readStamp(line.slice(0, 300)) && ++count === STAMPS_MIN) break;
  return count;
}

/** Leaves out what surrounds each element, such as the prompts of a copied terminal. Its lines keep their numbers. */
function cibsIn(text: string): string[] {
  const blanked = (end: number) => text.slice(0, end).replace(/[^\n]/g, '');
  const starts = [...text.matchAll(new RegExp(CIB_START, 'gm'))].map(({ index }) => index);
  const upTo = (closing: string, start: number, limit = text.length) => {
    const end = text.lastIndexOf(closing, limit - 1);
    return text.slice(start, end < start ? limit : end + closing.length);
  };
  if (starts.length > 0)
    return starts.slice(0, PASTED_MAX).map((start, at) => blanked(start) + upTo('</cib>', start, starts[at + 1]));
  // "pcs cluster cib --config" prints only this section.
  const start = text.search(CONFIGURATION_START);
  return [
    `${blanked(start)}<cib admin_epoch="0" epoch="0" num_updates="0">${upTo('</configuration>', start)}<status/></cib>`,
  ];
}
