/** Reads the text of `pcs status`, `crm status` and crm_mon, in the layouts of Pacemaker 1.0 to 3. */

import { printable } from '../../problems';
import { type Line, unwrap } from '../lines';
import { dateIn, FAILURE_START, FENCING_START, failureIn, fencingIn } from './history';
import { type ListedNode, nodesIn } from './nodes';
import { COLLECTIVE, instanceReader, type ListedInstance, PRIMITIVE, ROLE_LIST } from './resources';

interface Entry {
  readonly fields: Record<string, string | undefined>;
  readonly line: Line;
}

/** What one output says. A field is absent if its line is. */
export interface StatusText {
  readonly first: Line;
  /** Where it was printed. */
  host?: string;
  cluster?: string;
  updated?: string;
  /** `NONE` while there is none. */
  dc?: string;
  version?: string;
  isQuorate?: boolean;
  nodeCount?: number;
  instanceCount?: number;
  /** Another section follows the resources, so their list wasn't cut off. */
  isListClosed?: boolean;
  isInMaintenance: boolean;
  /** crm_mon hides stopped resources by default. */
  isActiveOnly: boolean;
  readonly nodes: ListedNode[];
  readonly instances: ListedInstance[];
  readonly failures: Entry[];
  readonly fencing: Entry[];
  readonly failCounts: { readonly resource: string; readonly node: string }[];
  /** The standbys that the pgsql agent has marked as not replicating. */
  readonly disconnected: { readonly resource: string; readonly node: string }[];
  /** pcs's warnings, the daemons that it shows as not running, and lost connectivity. */
  readonly warnings: Line[];
  readonly unread: Line[];
}

const HEADER =
  /^(?:Cluster name:|Cluster (?:Summary|Status):$|Status of pacemakerd:|Stack: \w|Current DC: |Last updated: \w{3} \w{3} )/;
const LIST_HEADING =
  /^(?:Node List|Full list of resources|(?:In)?active resources|Failed (?:resource |fencing )?actions|(?:Pending fencing actions|Fencing history)):$/i;
const OTHER_HEADING =
  /^(?:Node Attributes|Migration Summary|Operations|Tickets|PCSD Status|Daemon Status|Negative Location Constraints|WARNINGS|Transition Summary|Revised cluster status):$/i;
/** Lines that add nothing to the others. */
const REDUNDANT =
  /^(?:Last change:|[=-]{3,}$|No (?:(?:in)?active )?resources$|Resources:$|Replica\[\d+\]$|\S+: active\/\w+$|\S+: Online$)/i;

/** The tools print English, so words in Korean are the writer's own. */
const UNMARKED_REMARK = / [(:-]? ?\p{Script=Hangul}.*/u;

const plain = (text: string) =>
  text
    .replace(/\s+/g, ' ')
    .replace(/^[*+•-] /, '')
    .replace(/[‘’]/g, "'");

export const isStatusHeader = (text: string): boolean => HEADER.test(plain(text));

export function isStatusLine(given: string): boolean {
  const text = plain(given);
  return (
    [HEADER, LIST_HEADING, COLLECTIVE, PRIMITIVE, FAILURE_START, FENCING_START].some((start) => start.test(text)) ||
    /^(?:Remote|Guest)?(?:(?:Online|OFFLINE): \[|Node:? \S+(?: \(\S+\))?: (?:online|OFFLINE|UNCLEAN|standby|maintenance|pending))/.test(
      text,
    )
  );
}

/** What a status has only once: the heading of its node list, and each node in that list. */
export function uniquePartsIn(line: Line): string[] {
  const text = plain(line.text);

  return text === 'Node List:' ? [text] : (nodesIn({ ...line, text }) ?? []).map(({ name }) => name);
}

/** Whether `lines` show nothing but what `source` does. If they lack only its failures, they may as well follow a cleanup. */
export function isQuotedFrom(lines: readonly Line[], source: readonly Line[]): boolean {
  const known = new Set(source.map(({ text }) => plain(text)));
  const shown = lines.map(({ text }) => plain(text)).filter((text) => isStatusLine(text) || ROLE_LIST.test(text));
  const omitted = [...known].filter((text) => !shown.includes(text));
  const mayFollowCleanup =
    omitted.some((text) => FAILURE_START.test(text)) &&
    !omitted.some((text) => PRIMITIVE.test(text) || ROLE_LIST.test(text));

  return shown.every((text) => known.has(text)) && !mayFollowCleanup;
}

/** What crm_simulate prints from such a line on has not happened. */
export const isForecastHeading = (text: string): boolean => /^(?:transition|revised).*:$/i.test(text);

/** Older releases break their own long lines, and mail breaks more. */
function continues(line: Line, before: Line): boolean {
  const { text } = line;
  if (line.number - before.number > 8 || /^\* |: \[/.test(text) || isStatusLine(text) || OTHER_HEADING.test(text))
    return false;
  const start = plain(before.text);
  if (FAILURE_START.test(start) || FENCING_START.test(start))
    return !/(?:exec=\d+ms|after [\d.hms]+|succeeded\)|\): [a-z ]+)$/.test(start) || text.startsWith(')');
  if (start.startsWith('Current DC:')) return !/(?:quorum|NONE)$/.test(start) && /quorum$|partition/.test(text);
  if (/^Last (?:updated|change)/.test(start)) return / by | via |^via |^on |^\S+ on \S+$|^[\w.-]+$/.test(text);
  if (start.lastIndexOf('[') > start.lastIndexOf(']')) return true;
  return (
    PRIMITIVE.test(start) &&
    (/^\(/.test(text) ||
      start.endsWith('):') ||
      (/ (?:Started|Master|Slave|Promoted|Unpromoted|FAILED)$/.test(start) && /^[\w.-]+(?: \(.*\))?$/.test(text)))
  );
}

/** Where a line begins that has lost its break, as in tickets that drop blank lines. */
const LOST_BREAK =
  /(?<=configured|quorum|[)\]]) ?(?=(?:Remote|Guest)?(?:Online|OFFLINE): \[|Node \S+(?: \(\S+\))?: |(?:Full [Ll]ist of|Active) [Rr]esources:)|(?<=(?:of|ctive) [Rr]esources:) |(?<=[\w)\]])(?=Failed (?:Resource )?Actions:|Daemon Status:)/;

const separated = (line: Line): Line[] => line.text.split(LOST_BREAK).map((text) => ({ ...line, text: text.trim() }));

/** Returns whether the line is one of the summary. */
function readSummary(status: StatusText, text: string): boolean {
  const [, name, value = ''] = /^([A-Za-z ]+): ?(.*)$/.exec(text) ?? [];
  if (name === 'Cluster name') status.cluster = value;
  else if (name === 'Last updated') {
    const own = value.replace(/Last change.*/, '');
    status.updated = dateIn(own);
    status.host = / on (\S+)/.exec(own)?.[1] ?? status.host;
  } else if (name === 'Version') status.version = /^[\w.+~-]+/.exec(value)?.[0];
  else if (name === 'Current DC') {
    status.dc = value.split(' ')[0];
    status.version ??= /\(version ([^ )]+)\)/.exec(value)?.[1];
    const quorum = /partition (with|WITHOUT) quorum/.exec(value);
    if (quorum) status.isQuorate = quorum[1] === 'with';
  } else if (/^\d+ (?:nodes?|resources?) .*configured/i.test(text)) {
    for (const [, count, node] of text.matchAll(/\b(\d+) (?:(node)|resource)/gi))
      status[node ? 'nodeCount' : 'instanceCount'] ??= Number(count);
  } else if (text.startsWith('The cluster will not attempt')) status.isInMaintenance = true;
  else return HEADER.test(text) || text.includes('Resource management is DISABLED');
  return true;
}

export function readStatusText(lines: readonly Line[], printedOn?: string): StatusText {
  const status: StatusText = {
    first: lines[0] as Line,
    host: printedOn,
    isInMaintenance: false,
    isActiveOnly: !lines.some(({ text }) => /(?:Full list of|Inactive) resources:/i.test(text)),
    ...{
      nodes: [],
      instances: [],
      failures: [],
      fencing: [],
      failCounts: [],
      disconnected: [],
      warnings: [],
      unread: [],
    },
  };
  const instancesIn = instanceReader();
  let heading = '';
  /** The node under which resources or fail counts are listed. */
  let host: Pick<ListedNode, 'name' | 'line'> | undefined;

  function read(line: Line): boolean {
    const { text } = line;
    if (isForecastHeading(heading)) return false;
    if (LIST_HEADING.test(text) || OTHER_HEADING.test(text) || HEADER.test(text)) {
      [heading, host] = [text.toLowerCase(), undefined];
      status.isListClosed = status.instances.length > 0 && !heading.endsWith('resources:');
    }
    if (readSummary(status, text) || heading === text.toLowerCase() || REDUNDANT.test(text)) return true;
    const [failure, fencing, nodes] = [failureIn(text), fencingIn(text), nodesIn(line)];
    const [, owner] = /^Node:? (\S+?)(?: \(\S+\))?:$/.exec(text) ?? [];
    const [, counted] = /^(\S+?)(?::\d+)?: migration-threshold=/.exec(text) ?? [];
    const [, database] = /^(\S+)-data-status ?: DISCONNECT$/.exec(text) ?? [];
    if (failure) status.failures.push({ fields: failure, line });
    else if (fencing) status.fencing.push({ fields: fencing, line });
    else if (nodes) {
      status.nodes.push(...nodes);
      host = text.includes('[') ? undefined : nodes[0];
    } else if (owner) host = { name: owner, line };
    else if (database && host) status.disconnected.push({ resource: database, node: host.name });
    else if (counted && host) {
      if (/fail-count=[1-9I]/.test(text)) status.failCounts.push({ resource: counted, node: host.name });
    } else if (host && /: Connectivity is (?:lost|degraded)/.test(text))
      status.warnings.push({ ...line, text: `${host.name}: ${text}` });
    else if (
      heading === 'warnings:' ||
      /^(?:WARNING: |The cluster will keep |(?:corosync|pacemaker|sbd): (?:inactive|failed)\/)/.test(text)
    )
      status.warnings.push(line);
    else {
      const instances = instancesIn(line, host && line.indent > host.line.indent ? host.name : undefined);
      status.instances.push(...(instances ?? []));
      return instances !== null;
    }
    return true;
  }

  for (const line of unwrap(lines.flatMap(separated), continues)) {
    const text = printable(plain(line.text));
    const bare = text.replace(UNMARKED_REMARK, '');
    if (!read({ ...line, text }) && (bare === text || !read({ ...line, text: bare }))) status.unread.push(line);
  }
  return status;
}
