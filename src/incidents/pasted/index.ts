/** What people paste: the text of status and configuration commands, in any number and order. */

import type { Translated } from '../../text/translated';
import { formatXml } from '../../xml/format';
import type { Notice } from '../problems';
import { type PastedConfiguration, readConfiguration } from './configuration';
import { inventoryOf } from './inventory';
import { type Line, placesOf } from './lines';
import { say } from './messages';
import type { Output } from './split';
import { readStatusText, type StatusText } from './status';
import { listsAllNodes, listsAllResources, newestStatus, timeOfStatus } from './status/account';

export interface Pasted {
  /** Those of the newest one's cluster. */
  readonly statuses: readonly StatusText[];
  /** The names of other clusters, whose statuses are left out. */
  readonly otherClusters: readonly string[];
  /** The configuration, as the file of a CIB without a status. */
  readonly cib: { readonly path: string; readonly text: string; readonly time: number } | null;
  /** What that CIB is known to lack. */
  readonly gaps: readonly Translated[];
  /** What it has, if it has gaps. A whole one is scheduled instead. */
  readonly inventory: readonly Translated[];
  /** What it may lack. */
  readonly caveats: readonly Translated[];
  readonly unread: readonly Line[];
  /** Where the output of corosync-quorumtool says whether there is quorum. */
  readonly quorumLines: readonly Line[];
}

const isEmpty = ({ dc, nodes, instances, failures, fencing }: StatusText) =>
  dc === undefined && nodes.length + instances.length + failures.length + fencing.length === 0;

/** A real CIB says more than any text of it, which is then left unread. */
export function readPasted(
  outputs: readonly Output[],
  others: readonly Line[],
  hasCib: boolean,
  quorumLines: readonly Line[] = [],
): Pasted {
  const read = outputs
    .filter(({ kind }) => kind === 'status')
    .map(({ lines, host }) => ({ lines, status: readStatusText(lines, host) }));
  const all = read.map(({ status }) => status).filter((status) => !isEmpty(status));
  const newest = newestStatus(all);
  const isForeign = ({ cluster }: StatusText) => Boolean(cluster && newest?.cluster && cluster !== newest.cluster);
  const texts = outputs.filter(({ kind }) => kind === 'pcs' || kind === 'crmsh');
  const configuration = readConfiguration(hasCib ? [] : texts, newest);
  const source = texts.at(-1);
  const cib =
    configuration.cib && source
      ? {
          path: source.lines[0]?.file ?? '',
          text: formatXml(configuration.cib),
          time: (newest && timeOfStatus(newest, 0)) ?? source.time,
        }
      : null;
  const unread = [
    ...others,
    ...read.flatMap(({ lines, status }) => (isEmpty(status) ? lines : status.unread)),
    ...(hasCib ? texts.flatMap(({ lines }) => lines) : configuration.stray),
  ];
  const gaps = cib ? gapsOf(configuration) : [];
  return {
    statuses: all.filter((status) => !isForeign(status)),
    otherClusters: [...new Set(all.filter(isForeign).flatMap(({ cluster }) => cluster ?? []))],
    cib,
    caveats: cib ? caveatsOf(configuration) : [],
    gaps,
    inventory: configuration.cib && gaps.length > 0 ? inventoryOf(configuration.cib) : [],
    unread: unread.filter(({ text }) => /[^=-]/.test(text)),
    quorumLines,
  };
}

function caveatsOf({ lacksNodeAttributes, testedAttributes }: PastedConfiguration): Translated[] {
  return [
    say((t) => t.configuration),
    lacksNodeAttributes && say((t) => t.nodeAttributes),
    lacksNodeAttributes && testedAttributes.length > 0 && say((t) => t.testedAttributes(testedAttributes.join(', '))),
  ].flatMap((text) => text || []);
}

function gapsOf({ lacking, lost, cut }: PastedConfiguration): Translated[] {
  return [
    ...(lacking.length > 0 ? [say((t) => t.lacking(lacking.map((part) => t.part[part]).join(', ')))] : []),
    ...(lost.length > 0 ? [say((t) => t.lost(placesOf(lost)))] : []),
    ...(cut.length > 0 ? [say((t) => t.cut(placesOf(cut)))] : []),
  ];
}

/** Whether the text comes from the crm shell, with no sign that pcs is installed too. `programs` were typed at its prompts. */
export function comesFromCrm(outputs: readonly Output[], programs: readonly string[]): boolean {
  const showsPcs = ({ kind, lines }: Output) => kind === 'pcs' || lines.some(({ text }) => text === 'Daemon Status:');
  const showsCrm = programs.includes('crm') || outputs.some(({ kind }) => kind === 'crmsh');

  return showsCrm && !programs.includes('pcs') && !outputs.some(showsPcs);
}

export const unreadNotes = ({ unread }: Pasted): Translated[] =>
  unread.length > 0 ? [say((t) => t.unread(placesOf(unread)))] : [];

/** `areViews`: the last statuses disagree, so none of them is the state at the end. */
export function pastedNotices(pasted: Pasted, areViews: boolean): Notice[] {
  const { statuses, otherClusters, caveats, gaps, quorumLines } = pasted;
  const newest = newestStatus(statuses);
  const undated = [
    // A list of failures alone has no state to date.
    ...(newest && !newest.updated && newest.nodes.length + newest.instances.length > 0 ? [newest.first] : []),
    ...statuses
      .flatMap(({ failures, fencing }) => [...failures, ...fencing])
      .flatMap(({ fields, line }) => ((fields['last-rc-change'] ?? fields.completed) ? [] : line)),
  ];
  const texts = [
    newest && say((t) => t.status),
    newest && !listsAllResources(newest) && say((t) => t.noResources),
    newest && !listsAllNodes(newest) && say((t) => t.noNodes),
    newest && statuses.length > 1 && !areViews && say((t) => t.several(statuses.length, placesOf([newest.first]))),
    otherClusters.length > 0 && say((t) => t.otherClusters(otherClusters.join(', '))),
    undated.length > 0 && say((t) => t.undated(placesOf(undated))),
    ...caveats,
    ...gaps,
    gaps.length > 0 && say((t) => t.partlyReviewed),
    quorumLines.length > 0 && say((t) => t.quorumtool(placesOf(quorumLines))),
    ...unreadNotes(pasted),
  ];
  return texts.flatMap((text) => (text ? { kind: 'pasted', text } : []));
}
