/** Sorts unpacked files by what they contain. */

import { baseName } from '../../machine/files';
import { CIB_BYTES_MAX, MEGABYTE } from '../limits';
import { type LogFile, textIn } from '../logs/log-file';
import { readStamp } from '../logs/stamp';
import { isUntimedLog, mayBeUntimedLog } from '../logs/untimed';
import { type Pasted, readPasted } from '../pasted';
import { type Line, placesOf } from '../pasted/lines';
import { type Output, splitOutputs } from '../pasted/split';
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
}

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
  const parts = given.filter(({ chunks }) => !chunks).map(partsOf);
  const contents = sorted(
    parts.flatMap(({ files }) => files),
    // An archive has many other files that mention the cluster.
    (file) => (file.isFromArchive ? isUntimedLog(file) : mayBeUntimedLog(file)),
  );
  contents.logs.push(...given.filter(({ chunks }) => chunks));
  const pasted = readPasted(
    parts.flatMap(({ outputs }) => outputs),
    parts.flatMap(({ prose }) => prose),
    contents.cibs.length > 0,
  );
  if (pasted.cib) contents.cibs.push({ ...pasted.cib, isFromArchive: false });
  else if (contents.cibs.length + pasted.statuses.length === 0 && pasted.unread[0])
    contents.errors.push(new IncidentError('unreadable-text', pasted.unread[0].file, placesOf(pasted.unread)));
  return { ...contents, pasted };
}

/** Takes the output of commands out of a file. What remains, such as a log, keeps the numbers of its lines. */
function partsOf(file: GivenFile): { files: GivenFile[]; outputs: Output[]; prose: Line[] } {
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

function sorted(files: readonly GivenFile[], isUntimed: (file: LogFile) => boolean): Omit<Contents, 'pasted'> {
  const contents: Omit<Contents, 'pasted'> = {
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
