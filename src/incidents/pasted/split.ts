/** Finds the outputs of cluster tools in a text, among prompts, logs and prose. */

import { readStamp } from '../logs/stamp';
import { isCrmStatement } from './crmsh';
import { type Line, linesOf, withoutRemark } from './lines';
import { isPcsHeading } from './pcs';
import { promptIn } from './prompts';
import { isForecastHeading, isQuotedFrom, isStatusHeader, isStatusLine, uniquePartsIn } from './status';

export interface Output {
  readonly kind: 'status' | 'pcs' | 'crmsh' | 'corosync';
  readonly lines: Line[];
  /** That of the prompt before it. */
  readonly host?: string;
  /** When its file was last changed, in Unix ms. */
  readonly time: number;
}

const XML_START = /^<(?:\?xml|cib\b|configuration>|crm_mon\b|pacemaker-result\b)/;
const COROSYNC_SECTION = /^(?:totem|nodelist|quorum|logging) ?\{/;

/** Commands that may print several statuses. crm_mon refreshes its screen unless it is told to print once. */
const REPEATS = /\b(?:watch|while|for)\b|;|&&|crm_mon(?!.*(?: -\w*1|--one-shot))/;

function kindOf(text: string, next = ''): Output['kind'] | null {
  if (isPcsHeading(text)) return 'pcs';
  // A status has a section with the heading of "pcs node attribute".
  if (text === 'Node Attributes:' && /^\S+: [^ =]+=/.test(next)) return 'pcs';
  if (text.startsWith('Meta Attrs: ') && /^\S+ \S+ (?:rsc_|op_|build-resource-)defaults/.test(text)) return 'pcs';
  if (isCrmStatement(text)) return 'crmsh';
  if (COROSYNC_SECTION.test(text)) return 'corosync';
  return isStatusLine(text) ? 'status' : null;
}

/** A date that was wrapped onto a line of its own is followed by its year, not by a daemon. */
const isLogLine = (text: string) => /^(?!\d{4}\b).*[:\]] /.test(readStamp(text.slice(0, 300))?.rest ?? '');

/** A status may be quoted as a comment. Beside a live status or a configuration, a comment tells of something else. */
function uncommented(lines: Line[]): Line[] {
  const isLive = ({ text }: Line) => !text.startsWith('#') && !text.endsWith(':') && kindOf(text) !== null;
  if (lines.some(isLive)) return lines;
  const bare = lines.map((line) => {
    const { length } = /^#\s*/.exec(line.text)?.[0] ?? '';
    return { ...line, indent: line.indent + length, text: line.text.slice(length) };
  });
  return bare.some((line) => isLive(line) && isStatusLine(line.text)) ? bare : lines;
}

/** `others` are the lines that are neither a prompt nor part of an output. */
export function splitOutputs(
  file: string,
  text: string,
  time: number,
  readsComments = true,
): { outputs: Output[]; others: Line[] } {
  const outputs: Output[] = [];
  const others: Line[] = [];
  let open = null as Output | null;
  let host: string | undefined;
  let statusesLeft = 0;
  let isForecast = false;
  const seenParts = new Set<string>();
  /** Statuses without a header, each with the one before it. */
  const sequels = new Map<Output, Output>();
  let [hasBody, isAfterLog, depth] = [false, false, 0];
  const lines = readsComments ? uncommented(linesOf(file, text)) : linesOf(file, text);
  for (const [at, given] of lines.entries()) {
    const prompt = promptIn(given.text);
    if (prompt) {
      host = /\bssh\b/.test(prompt.command) ? undefined : prompt.host;
      statusesLeft = REPEATS.test(prompt.command) ? Number.POSITIVE_INFINITY : 1;
      open = null;
      isAfterLog = false;
      continue;
    }
    const isLog = isLogLine(given.text);
    const line: Line = open?.kind === 'corosync' ? given : withoutRemark(given);
    const isHeader = isStatusHeader(line.text);
    let kind: Output['kind'] | null = isLog ? null : kindOf(line.text, lines[at + 1]?.text);
    // Where no node has attributes, "pcs node attribute" prints only its heading.
    if (
      line.text === 'Node Attributes:' &&
      open?.kind !== 'status' &&
      !/^(?:\* )?Node(?!.*Utilization)/.test(lines[at + 1]?.text ?? '')
    )
      kind = 'pcs';
    // Older schedulers log the status, so a wrapped log has lines that look like one.
    if (isAfterLog && kind === 'status' && !isHeader && !line.text.endsWith(':')) kind = null;
    isAfterLog = isLog || (isAfterLog && kind === null && line.text !== '');
    const endsConf: boolean = open?.kind === 'corosync' && depth <= 0 && !/^(?:#|$|\w+ ?\{)/.test(line.text);
    if (isLog || endsConf || XML_START.test(line.text)) open = null;
    // Statuses whose headers were cut off are told apart by their node lists.
    const parts = kind === 'status' && !isForecast ? uniquePartsIn(line) : [];
    const isAnother = open?.kind === 'status' && parts.some((part) => seenParts.has(part));
    if (kind && (kind !== open?.kind || (isHeader && hasBody) || isAnother || line.text.startsWith('Cluster Name:'))) {
      // A status that the command didn't print may have been copied from any node.
      if (kind === 'status' && isHeader && statusesLeft-- <= 0) host = undefined;
      if (isAnother && Number.isFinite(statusesLeft)) host = undefined;
      const before = open;
      open = { kind, lines: [], host, time };
      if (isAnother && before) sequels.set(open, before);
      outputs.push(open);
      [hasBody, depth, isForecast] = [false, 0, false];
      seenParts.clear();
    }
    for (const part of parts) seenParts.add(part);
    isForecast ||= isForecastHeading(line.text);
    hasBody ||= kind !== null && !isHeader;
    if (!line.text.startsWith('#')) depth += Number(line.text.endsWith('{')) - Number(line.text === '}');
    (open?.lines ?? others).push(line);
  }

  // A remark may quote a few lines of the status above it.
  const quotes = new Set(
    [...sequels].flatMap(([sequel, before]) => (isQuotedFrom(sequel.lines, before.lines) ? sequel : [])),
  );
  return {
    outputs: outputs.filter((output) => !quotes.has(output)),
    others: [...others, ...[...quotes].flatMap(({ lines }) => lines)],
  };
}
