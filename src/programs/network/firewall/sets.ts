import { entryOf, setEntry } from '../../../kernel/records';
import { readFileIfThere, removeFile, writeFile } from '../../../machine/files';
import { parseCidr } from '../../../network/addresses';
import { documentText } from '../../../network/firewall-files';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { FirewallSet } from '../../../world/network';
import type { World } from '../../../world/world';
import { element, textElement } from '../../../xml/new';
import type { ParsedArgs } from '../../kit/options';
import { UsageError } from '../../kit/options';
import { FirewallError } from './errors';
import { CONFIG_DIRECTORY, permanentSets, structuredCopy } from './permanent';

/** Types of sets that firewalld makes. */
export const SET_TYPES = [
  'hash:ip',
  'hash:ip,mark',
  'hash:ip,port',
  'hash:ip,port,ip',
  'hash:ip,port,net',
  'hash:mac',
  'hash:net',
  'hash:net,iface',
  'hash:net,net',
  'hash:net,port',
  'hash:net,port,net',
];

function writeSet(world: World, machine: Machine, name: string, { type, options, entries }: FirewallSet): void {
  const text = documentText(
    element('ipset', { type }, [
      ...Object.entries(options).map(([key, value]) =>
        element('option', value === '' ? { name: key } : { name: key, value }),
      ),
      ...entries.map((entry) => textElement('entry', entry)),
    ]),
  );
  writeFile(machine, `${CONFIG_DIRECTORY}/ipsets/${name}.xml`, text, {
    time: world.epoch + world.now,
    makeParents: true,
  });
}

function describe(name: string, { type, options, entries }: FirewallSet): string {
  const shown = Object.entries(options).map(([key, value]) => (value === '' ? key : `${key}=${value}`));
  return `${name}\n  type: ${type}\n  options: ${shown.join(' ')}\n  entries: ${entries.join(' ')}\n`;
}

/** Throws FirewallError for an entry that a set of this type can't hold. */
function checkEntry({ type, options }: FirewallSet, entry: string): void {
  const family = options.family === 'inet6' ? 'ipv6' : 'ipv4';
  const first = entry.split(',')[0] ?? '';
  if (type === 'hash:mac') {
    if (/^([0-9a-fA-F]{2}:){5}[0-9a-fA-F]{2}$/.test(first)) return;
    throw new FirewallError('INVALID_ENTRY', `invalid mac address '${first}' in '${entry}'`);
  }
  const range = type.startsWith('hash:net');
  const good =
    parseCidr(first) !== null && first.includes(':') === (family === 'ipv6') && (range || !first.includes('/'));
  if (!good)
    throw new FirewallError('INVALID_ENTRY', `invalid address '${first}' in '${entry}' for ${type} (${family})`);
}

/** What an option that is about sets does; null: none of them was given. Gives the text to print, or that it worked. */
export function setOptions(
  process: Process,
  args: ParsedArgs,
  usage: string,
): { text?: string; status?: number } | null {
  const permanent = args.has('permanent');
  const { machine } = process;
  const sets = permanent ? permanentSets(machine) : (machine.network.firewall?.ipsets ?? {});
  const find = (name: string): FirewallSet => {
    const set = entryOf(sets, name);
    if (!set) throw new FirewallError('INVALID_IPSET', name);
    return set;
  };
  if (args.has('get-ipsets')) return { text: `${Object.keys(sets).sort().join(' ')}\n` };
  if (args.has('get-ipset-types')) return { text: `${SET_TYPES.join(' ')}\n` };
  const info = args.value('info-ipset');
  if (info !== undefined) return { text: describe(info, find(info)) };
  const made = args.value('new-ipset');
  const deleted = args.value('delete-ipset');
  if (!permanent && (made ?? deleted) !== undefined)
    throw new UsageError(`${usage}Option can be used only with --permanent.`);
  if (made !== undefined) {
    const type = args.value('type');
    if (type === undefined) throw new UsageError(`${usage}No type specified.`);
    if (!SET_TYPES.includes(type)) throw new FirewallError('INVALID_TYPE', type);
    if (entryOf(sets, made)) throw new FirewallError('NAME_CONFLICT', `new_ipset(): '${made}'`);
    const options = Object.fromEntries(
      args.values('option').map((option) => [option.split('=')[0] ?? '', option.split('=').slice(1).join('=')]),
    );
    const family = args.value('family');
    if (family !== undefined) options.family = family;
    process.transact((world, draft) => writeSet(world, draft, made, { type, options, entries: [] }));
    return {};
  }
  if (deleted !== undefined) {
    find(deleted);
    process.transact((world, draft) =>
      removeFile(draft, `${CONFIG_DIRECTORY}/ipsets/${deleted}.xml`, { time: world.epoch + world.now }),
    );
    return {};
  }
  const name = args.value('ipset');
  return name === undefined ? null : entryOptions(process, args, name, find(name), permanent);
}

function entryOptions(
  process: Process,
  args: ParsedArgs,
  name: string,
  set: FirewallSet,
  permanent: boolean,
): { text?: string; status?: number } | null {
  if (args.has('get-entries')) return { text: `${set.entries.join('\n')}\n` };
  const asked = args.value('query-entry');
  if (asked !== undefined) {
    const held = set.entries.includes(asked);
    return { text: held ? 'yes\n' : 'no\n', status: held ? 0 : 1 };
  }
  const changed = structuredCopy(set);
  const fromFiles = (option: string) =>
    args
      .values(option)
      .flatMap((path) => (readFileIfThere(process.machine, path) ?? '').split('\n'))
      .map((line) => line.trim())
      .filter((line) => line !== '' && !/^[#;]/.test(line));
  for (const entry of [...args.values('add-entry'), ...fromFiles('add-entries-from-file')]) {
    checkEntry(set, entry);
    if (changed.entries.includes(entry)) {
      throw new FirewallError('ALREADY_ENABLED', permanent ? entry : `'${entry}' already is in '${name}'`);
    }
    changed.entries.push(entry);
  }
  for (const entry of [...args.values('remove-entry'), ...fromFiles('remove-entries-from-file')]) {
    if (!changed.entries.includes(entry)) {
      throw new FirewallError('NOT_ENABLED', permanent ? entry : `'${entry}' not in '${name}'`);
    }
    changed.entries = changed.entries.filter((other) => other !== entry);
  }
  process.transact((world, draft) => {
    if (permanent) writeSet(world, draft, name, changed);
    else if (draft.network.firewall?.ipsets) setEntry(draft.network.firewall.ipsets, name, changed);
  });
  return {};
}
