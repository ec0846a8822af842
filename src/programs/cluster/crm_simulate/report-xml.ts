/** The lines of crm_simulate's report as the elements of `--output-as=xml`. */

import { setEntry } from '../../../kernel/records';
import type { Element } from '../../../world/xml';
import { xml, xmlText } from '../crm/output';

type Form = readonly [line: RegExp, element: (...parts: string[]) => Element];

const node = (action: string) => (name: string) => xml('modify_node', { action, node: name });
const ticket = (action: string, name: string) => xml('modify_ticket', { action, ticket: name });
const amounts = (text = '') =>
  [...text.matchAll(/(\S+)=(\S+)/g)].map(([, name = '', value = '']) => xmlText(name, value));

const FORMS: readonly Form[] = [
  [/^Bringing node (\S+)/, node('Online')],
  [/^Taking node (\S+)/, node('Offline')],
  [/^Failing node (\S+)/, node('Failing')],
  [/^(Granting|Revoking|Activating) ticket (\S+)/, ticket],
  [/^Making ticket (\S+)/, (name) => ticket('Standby', name)],
  [
    /^Injecting attribute (\S+?)=(\S+) into (\S+) '(.*)'/,
    (name, value, path, id) => xml('inject_attr', { name, value, node_path: path, cib_node: id }),
  ],
  [/^Injecting (.*) into the configuration/, (spec) => xml('inject_spec', { spec })],
  [
    /^(\S+): (\S+) allocation score on (\S+): (\S+)/,
    (by, id, node, score) => xml('node_weight', { function: by, node, score, id }),
  ],
  [/^(\S+) promotion score on (?:none|(\S+)): (\S+)/, (id, node, score) => xml('promotion_score', { id, score, node })],
  [/^(\w+): (\S+) capacity:(.*)/, (comment, node, rest) => xml('capacity', { node, comment }, amounts(rest))],
  [
    /^(\S+): (\S+) utilization on (\S+):(.*)/,
    (by, resource, node, rest) => xml('utilization', { resource, node, function: by }, amounts(rest)),
  ],
  [/^(Fence \(\w+\)) ([^']*?)(?: '(.*)')?$/, (task, node, reason) => xml('node_action', { task, node, reason })],
  [
    /^(\S+) +(\S+) +\( +(.*?) \)(?: +due to (.*?))?( +\(?blocked\)?)?$/,
    (change, resource, way, reason, blocked) =>
      xml('rsc_action', {
        action: change.toLowerCase(),
        resource,
        ...places(change, way),
        reason,
        blocked: blocked && 'true',
      }),
  ],
  [/^Pseudo action: +(\S+)(?: on (\S+))?/, (task, node) => xml('pseudo_action', { task, node })],
  [
    /^Cluster action: +(\S+)(?: for (\S+))?(?: on (\S+))?/,
    (task, id, node) => xml('cluster_action', { task, node, id }),
  ],
  [
    /^Resource action: (\S+) +([^\s=]+)(?:=(\d+))? on (\S+)/,
    (resource, op, interval, node) => xml('rsc_action', { resource, op, node, interval }),
  ],
  [/^Fencing (\S+) \((\w+)\)/, (target, op) => xml('fencing_action', { target, op })],
];

/** Roles and nodes of `Promoted node1 -> Unpromoted node2` and its shorter forms. */
function places(change: string, way: string): Record<string, string | undefined> {
  const isRole = (word: string) => /^(Stopped|Started|Unpromoted|Promoted)$/.test(word);
  const words = way.split(' ').filter((word) => word !== '->');
  const [role, next] = words.filter(isRole);
  const [source, dest] = words.filter((word) => !isRole(word));
  if (dest !== undefined) return next ? { role, source, 'next-role': next, dest } : { source, dest, role };
  if (next) return { role, 'next-role': next, [role === 'Stopped' ? 'dest' : 'source']: source };
  return { role, [['Start', 'Stop', 'Recover'].includes(change) ? 'node' : 'source']: source };
}

/** Lines that only inform have no element. */
export function sectionXml(name: string, lines: readonly string[]): Element {
  const section = xml(name);
  for (const line of lines.map((each) => each.replace(/^ *\* /, ''))) {
    const [, setting, value = ''] = /^Setting (quorum|watchdog): (.*)/.exec(line) ?? [];
    if (setting) setEntry(section.attributes, setting, value);
    const [form, element] = FORMS.find(([each]) => each.test(line)) ?? [];
    if (element) section.children.push(element(...(form?.exec(line)?.slice(1) ?? [])));
  }
  return section;
}
