/** Reads the text of `pcs config`, and of the commands that print its sections, from pcs 0.9 to 0.12. */

import { Draft, type Part } from '../draft';
import { isCutAtHyphen, type Line, unwrap } from '../lines';
import { constraintReader } from './constraints';
import { RESOURCE, resourceReader } from './resources';
import { alertReader, levelReader, nodeReader, nodeSetReader, optionReader, tagReader } from './settings';

type Reader = (line: Line) => void;

/** corosync's settings are taken only from corosync.conf. */
const strayReader =
  (draft: Draft): Reader =>
  (line) => {
    if (line.text !== 'Options:') draft.stray.push(line);
  };

const HEADINGS: readonly [RegExp, (draft: Draft, title: string) => Reader, Part?][] = [
  [/^Cluster Name:/, strayReader],
  [/^(?:Corosync|Pacemaker) Nodes:$/, nodeReader],
  [/^Resources:$/, resourceReader, 'resources'],
  [/^Stonith Devices:$/, resourceReader, 'fencing'],
  [/^Location (?:Set )?Constraints:$/, (draft) => constraintReader('location', draft), 'constraints'],
  [/^Order(?:ing)? (?:Set )?Constraints:$/, (draft) => constraintReader('order', draft)],
  [/^Colocation (?:Set )?Constraints:$/, (draft) => constraintReader('colocation', draft)],
  [/^Ticket (?:Set )?Constraints:$/, (draft) => constraintReader('ticket', draft)],
  [/^Resources? Defaults:$/, (draft) => optionReader('rsc_defaults', draft, '')],
  [/^Operations? Defaults:$/, (draft) => optionReader('op_defaults', draft, '')],
  [/^Cluster Properties:/, (draft, title) => optionReader('crm_config', draft, title), 'properties'],
  [/^Node Utilization:$/, (draft) => nodeSetReader('utilization', draft)],
];
/** These don't begin an output, since other texts have them too. */
const INNER_HEADINGS: typeof HEADINGS = [
  [/^Fencing Levels:$/, levelReader],
  [/^Node Attributes:$/, (draft) => nodeSetReader('instance_attributes', draft)],
  [/^Alerts:$/, alertReader],
  [/^Tags:$/, tagReader],
  [/^(?:Quorum:$|Cluster UUID:|UID\/GID:|Pacemaker Remote Nodes:$)/, strayReader],
];

export const isPcsHeading = (text: string): boolean =>
  RESOURCE.test(text) || HEADINGS.some(([heading]) => heading.test(text));

/** The heading of an operation or a set, which pcs prints only with values below it. */
const AWAITS_VALUES = /^(?:[a-z_-]+|Operations|(?:Meta )?Attributes|Utilization):(?: [^ =]+)?$/;

const headingOf = (text: string) => [...HEADINGS, ...INNER_HEADINGS].find(([heading]) => heading.test(text));
const isProse = ({ indent, text }: Line) =>
  indent === 0 &&
  /^[A-Z][a-z']*(?:[ ,.!][^=()]*)?$/.test(text) &&
  !/^(?:No \w+ (?:set|defined)$|Level \d)|:$| with | then /.test(text);

/** Mail wraps a long line, and begins the rest at the margin. */
const isWrappedByMail = (line: Line, before: Line, last: Line) =>
  line.indent === 0 &&
  before.indent > 0 &&
  line.number - before.number < 20 &&
  last.indent + last.text.length + line.text.search(/ |$/) >= 60 &&
  !/^[A-Z][A-Za-z ]{1,30}:/.test(line.text) &&
  !isProse(line);

/** pcs wraps at the terminal's width, which may fall within the parentheses of a resource's agent. */
const isWrappedByPcs = (line: Line, before: Line, last: Line) =>
  isCutAtHyphen(line, last) || (/\(class=[^)]*$/.test(before.text) && /^(?:provider|type)=/.test(line.text));

const continues = (line: Line, before: Line, last: Line) =>
  isWrappedByMail(line, before, last) || isWrappedByPcs(line, before, last);

export function readPcsConfig(lines: readonly Line[]): Draft {
  const draft = new Draft();
  let section = strayReader as (typeof HEADINGS)[number][1];
  let read = strayReader(draft);
  const begin = (next: typeof section, title = '') => {
    [section, read] = [next, next(draft, title)];
  };
  for (const line of unwrap(lines, continues)) {
    const [, next, part] = headingOf(line.text) ?? [];
    if (part) draft.shown.add(part);
    if (next) begin(next, line.text.replace(/^[^:]*: ?/, ''));
    else if (isProse(line) || /^(?:Deprecation )?Warning: /.test(line.text)) draft.stray.push(line);
    else {
      // "pcs resource config" and "pcs stonith config" print no headings.
      if (section !== resourceReader && RESOURCE.test(line.text)) begin(resourceReader);
      if (section === resourceReader && /^(?:Target|Node)\b[^=]*: /.test(line.text)) begin(levelReader);
      // Nor do the commands for defaults, whose kind shows only in the usual ids of their sets.
      const defaults = section === strayReader && /^Meta Attrs: (?:rsc_|(op_)|build-resource-)defaults/.exec(line.text);
      if (defaults) begin(() => optionReader(defaults[1] ? 'op_defaults' : 'rsc_defaults', draft, ''));
      draft.attempt(line, () => read(line));
    }
  }
  const last = lines.findLast(({ text }) => text);
  if (last && section === resourceReader && AWAITS_VALUES.test(last.text)) draft.cut.push(last);
  // Newer releases print no empty sections. Those between these two were therefore not cut off.
  if (draft.shown.has('resources') && draft.shown.has('properties')) draft.shown.add('fencing').add('constraints');
  if (last?.text.startsWith('Cluster Properties:')) draft.shown.delete('properties');
  return draft;
}
