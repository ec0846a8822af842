/** Excerpts whose time stamps were cut off. They stay apart from the merged log, where every conclusion rests on times. */

import { shortNode } from '../../analysis/why/sentence';
import { componentOf, subjectOf } from './components';
import { GRAVITY, gravityOf } from './gravity';
import type { LogFile } from './log-file';
import { fieldsIn, type LogLine, levelOf } from './parse';
import { cleanRows } from './unwrap';
import { isClusterDaemon, statementIn } from './wordings';

const BARE_MESSAGE = /^(?:\(\w+\)\s+)?(crit|error|warning|notice|info):\s+(.*)/i;
/** What sets a line of a log, or a command's complaint, apart from prose and settings. */
const HEADER =
  /\[\d+\]|\[[A-Z]{2,6} *\]|\b(?:crit|error|warn|warning|notice|info|kernel|systemd): |\b(?:failed|error --|error in \w+) ?: |^Job for |^\W*\S+\.service[: ]|^\[ *\d+\.\d+\]/i;
const CLUSTER_TERM =
  /\b(?:cluster|quorum|knet|totem|nodelist|fenc(?:e|ing)|cib)\b|\b(?:crm|pcmk|pe|unpack|qb)_\w+[:)]/i;
/** Rows that only a program writes, whatever they are about. */
const PROGRAM_OUTPUT =
  /^[\s>]*(?:Operation \S+ for \S+ \(\S+\) returned|ocf-exit-reason:|Error performing operation|Call cib_\w+ failed|Failed: (?:Unable|Timed)|Unable to connect\/login|(?:\S+ )?[\w().:-]+\[\d+\]: |\[(?:TOTEM|KNET|QUORUM|VOTEQ|MAIN|QB|SERV|CPG) *\] |(?:block )?drbd[\w /]*: \w+[ (]|\S+\(\S+\):\s+(?:ERROR|WARNING|INFO): )/;
/** What pcs, dlm_tool and the agents that are written in Python print. */
const TOOL_OUTPUT =
  /^[\s>]*(?:Error: (?:[Uu]nable to|.*\b(?:cluster|node|resource|[Aa]gent|cib|corosync))|\d+ (?:fence (?:result|request|status) \d|\S+ wait for (?:fencing|quorum))|File "\S*(?:fence|pcs|crm)\S*", line \d)/;
const AGENT_NAME = /\bocf::?\w+:|\/ocf\/resource\.d\//;
const DAEMONS = ['controld', 'schedulerd', 'fenced', 'execd', 'attrd'].map((name) => `pacemaker-${name}`);

/** Without a stamp, any words before a colon would pass for a host and a daemon. */
function headedFields(row: string) {
  const [, kernelText] = /^\[ *\d+\.\d+\] +(.*)/.exec(row) ?? [];
  if (kernelText) return { host: undefined, daemon: 'kernel', level: undefined, text: kernelText };
  // People mask process ids too.
  const fields = fieldsIn(row.replace(/\[(?:pid|x+|\*+)\]:/i, '[0]:'));
  const { daemon, host = '' } = fields;
  if (componentOf(daemon) || /^(?:systemd|kernel)$/.test(daemon) || row.includes(`${daemon}[`))
    return { ...fields, host: /^[a-z][\w.-]*$/i.test(host) ? host : undefined };
  return { host: undefined, daemon: '', level: undefined, text: row.trim() };
}

/** Where the daemon's name was cut off too, the wording tells it. */
function fieldsOf(row: string) {
  const [, level, text = ''] = BARE_MESSAGE.exec(row.trimEnd()) ?? [];
  if (!level) return headedFields(row);
  const daemon = DAEMONS.find((each) => statementIn({ daemon: each, text })) ?? '';
  return { host: undefined, daemon, level, text: daemon ? text : row };
}

/** All rows that are not blank. Their time is NaN. */
export function* untimedLines(file: LogFile): Generator<LogLine> {
  let line = 0;
  let unit = '';
  for (const row of cleanRows(file)) {
    line++;
    // `systemctl status` names its unit only in the heading.
    unit = /^\W*([\w@.-]+\.service) - /.exec(row)?.[1] ?? unit;
    const isOfUnit = unit !== '' && /^\s*(?:Active|Process|Main PID): /.test(row);
    const { host, daemon, level, text } = fieldsOf(
      isOfUnit ? `systemd: ${unit}: ${row.trim()}` : row.replace(/^[\s>]*(?:[-*] +)?/, ''),
    );
    if (text === '') continue;
    const node = host ? shortNode(host) : '?';
    yield { time: Number.NaN, node, daemon, level: levelOf(level, text), text, file: file.path, line, blur: 0 };
  }
}

/** A daemon's name is not enough, since a status has `corosync: active/enabled`. */
export function isUntimedLog(file: LogFile): boolean {
  for (const line of untimedLines(file)) if (isClusterDaemon(line.daemon) && statementIn(line)) return true;
  return false;
}

/** The row that reports a failure need not be the one that names the cluster's software. */
function tellsClusterTrouble(file: LogFile): boolean {
  const lines = [...untimedLines(file)];
  return (
    lines.some((line) => subjectOf(line) || AGENT_NAME.test(line.text)) &&
    lines.some((line) => gravityOf(line) >= GRAVITY.trouble)
  );
}

/** Whether it has a program's line or one about a cluster, even in an unknown wording. */
export function mayBeUntimedLog(file: LogFile): boolean {
  for (const row of cleanRows(file))
    if (
      PROGRAM_OUTPUT.test(row) ||
      TOOL_OUTPUT.test(row) ||
      (HEADER.test(row) && (subjectOf(fieldsOf(row.trim())) || CLUSTER_TERM.test(row)))
    )
      return true;
  return isUntimedLog(file) || tellsClusterTrouble(file);
}
