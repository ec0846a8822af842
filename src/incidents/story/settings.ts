/** A configuration as a flat list of settings, and the differences between two. */

import type { Element } from '../../world/xml';
import { childNamed, walk } from '../../xml/walk';
import type { Secrets } from '../secrets';
import type { SettingChange } from './events';

interface Setting {
  readonly name: string;
  readonly value: string;
  /** The key of the resource or node that it belongs to. */
  readonly owner: string | null;
  readonly parameter: string | null;
}

export type Settings = ReadonlyMap<string, Setting>;

const OWNERS = ['primitive', 'group', 'clone', 'master', 'bundle', 'template', 'node', 'alert', 'recipient'];
const SETS = new Map([
  ['cluster_property_set', ''],
  ['instance_attributes', ''],
  ['meta_attributes', 'meta'],
  ['utilization', 'utilization'],
]);
const SECTIONS = new Map([
  ['crm_config', 'property'],
  ['rsc_defaults', 'resource defaults'],
  ['op_defaults', 'op defaults'],
]);
/** The cluster writes these itself, or the story tells of them as events of a node. */
const UNTOLD =
  /^property (dc-version|cluster-infrastructure|have-watchdog|last-lrm-refresh)$|^node \S+ (standby|maintenance)$/;

const words = (...parts: readonly (string | undefined)[]) => parts.filter(Boolean).join(' ');

const pairsOf = ({ attributes }: Element, except: readonly string[] = []) =>
  Object.entries(attributes)
    .filter(([name]) => name !== 'id' && !except.includes(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));

const inOneLine = (root: Element): string =>
  words(
    ...[...walk(root)].map((each) =>
      each.name.endsWith('_ref') ? each.attributes.id : words(...pairsOf(each).map((pair) => pair.join('='))),
    ),
  );

function describeOwner(owner: Element): string {
  const { class: standard, provider, type, value, path } = owner.attributes;
  const parts = owner.children.filter(({ name }) => OWNERS.includes(name)).map(({ attributes }) => attributes.id);
  const kind = [standard, provider, type].filter(Boolean).join(':') || (value ?? path ?? owner.name);
  return parts.length > 0 ? `${kind} [${parts.join(', ')}]` : kind;
}

export function settingsOf(cib: Element): Settings {
  const settings = new Map<string, Setting>();
  const visit = (each: Element, prefix: string, owner: string | null, set: string): void => {
    const { id = '', name = '', value = '', uname, interval = '0', role } = each.attributes;
    const add = (label: string, text: string, parameter: string | null = null) => {
      if (!UNTOLD.test(label)) settings.set(`${label} ${set}`, { name: label, value: text, owner, parameter });
    };
    const descend = (into: string, newOwner = owner, newSet = set) => {
      for (const child of each.children) visit(child, into, newOwner, newSet);
    };
    if (each.name === 'nvpair') add(words(prefix, name), value, name);
    else if (SETS.has(each.name)) descend(words(prefix, SETS.get(each.name)), owner, id);
    else if (OWNERS.includes(each.name)) {
      const label = each.name === 'node' ? `node ${uname}` : id;
      settings.set(label, {
        name: label,
        value: describeOwner(each),
        owner: null,
        parameter: each.name === 'recipient' ? 'recipient' : null,
      });
      descend(label, label);
    } else if (each.name === 'op') {
      // By its name, so that a new interval is a change of the same operation although pcs gives it a new id.
      const label = words(prefix, 'op', name, role);
      const unique = settings.has(`${label} interval ${set}`) ? words(label, interval) : label;
      for (const [key, text] of pairsOf(each, ['name', 'role'])) add(words(unique, key), text);
      descend(unique);
    } else if (Object.keys(each.attributes).length > 0) add(words(prefix, each.name, id), inOneLine(each));
    else descend(SECTIONS.get(each.name) ?? prefix);
  };
  for (const section of childNamed(cib, 'configuration')?.children ?? []) visit(section, '', null, '');
  return settings;
}

/** A resource or node that comes or goes is one change, without its settings. */
export function changesBetween(before: Settings, after: Settings, secrets: Secrets): SettingChange[] {
  const shown = (setting?: Setting) => (setting ? secrets.shown(setting.parameter, setting.value) : null);
  return [...new Map([...before, ...after])].flatMap(([key, { name, owner, parameter }]) => {
    const [was, is] = [before.get(key), after.get(key)];
    if (was?.value === is?.value || (owner !== null && before.has(owner) !== after.has(owner))) return [];
    return [{ setting: name, before: shown(was), after: shown(is), parameter }];
  });
}
