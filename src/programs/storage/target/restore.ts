import { entryOf } from '../../../kernel/records';
import { normalizePath } from '../../../machine/files';
import { createBackstore, deleteBackstore, PLUGINS } from '../../../servers/lio/backstores';
import {
  ACL_ATTRIBUTES,
  AUTH,
  assign,
  BACKSTORE_ATTRIBUTES,
  GROUP_ATTRIBUTES,
  GROUP_PARAMETERS,
} from '../../../servers/lio/settings';
import { LioError, openLio } from '../../../servers/lio/state';
import {
  createAcl,
  createGroup,
  createLun,
  createPortal,
  createTarget,
  deleteTarget,
  indexes,
  mapLun,
} from '../../../servers/lio/targets';
import type { PortalGroup, Settings, Target } from '../../../world/lio';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { exceptionClass } from '../../extras/python/classes';
import { parseJson } from '../../extras/python/json';
import { Raised, type Tuple } from '../../extras/python/values';

/** An object of saveconfig.json, which anybody may have edited. */
type Entry = Readonly<Record<string, unknown>>;

/** The file is no JSON; Python's words for that. */
export class UnreadableConfigError extends LioError {}

/** A restoration under way. What can't be made is left out and noted; the rest is made all the same. */
interface Work {
  readonly world: World;
  readonly machine: Machine;
  readonly problems: string[];
}

const asEntry = (value: unknown): Entry => (typeof value === 'object' && value !== null ? (value as Entry) : {});
const listOf = (value: unknown): Entry[] => (Array.isArray(value) ? value.map(asEntry) : []);
const textOf = (value: unknown): string => (typeof value === 'string' || typeof value === 'number' ? `${value}` : '');
const numberOf = (value: unknown): number | undefined => (/^\d{1,18}$/.test(textOf(value)) ? Number(value) : undefined);

function parse(text: string): Entry {
  try {
    parseJson(text, exceptionClass('ValueError'));
    return asEntry(JSON.parse(text));
  } catch (error) {
    if (error instanceof Raised)
      throw new UnreadableConfigError(textOf((error.value.attributes.get('args') as Tuple).items[0]));
    // Python takes NaN and Infinity, for which no field has a use.
    throw error instanceof SyntaxError ? new UnreadableConfigError('Expecting value') : error;
  }
}

/** `about`: what stands before the reason, if it fails. */
function attempt({ problems }: Work, about: string, make: () => void): void {
  try {
    make();
  } catch (error) {
    if (!(error instanceof LioError)) throw error;
    problems.push(`${about}${error.message}, skipped`);
  }
}

/** Makes each object of a list that has all the fields that it needs. */
function each(work: Work, list: unknown, kind: string, fields: readonly string[], make: (entry: Entry) => void): void {
  for (const [index, entry] of listOf(list).entries()) {
    const missing = fields.find((field) => textOf(entryOf(entry, field)) === '');
    if (missing) work.problems.push(`'${missing}' not defined in ${kind} ${index}, skipped`);
    else attempt(work, '', () => make(entry));
  }
}

function fill({ problems }: Work, settings: Settings, defaults: Readonly<Settings>, saved: unknown, about = ''): void {
  const kind = defaults === GROUP_PARAMETERS ? 'parameter' : 'attribute';
  for (const [name, value] of Object.entries(asEntry(saved))) {
    if (assign(settings, defaults, name, textOf(value))) continue;
    const reason = Object.hasOwn(defaults, name)
      ? `Cannot set ${kind} ${name}: [Errno 22] Invalid argument`
      : `Cannot find ${kind}: ${name}`;
    problems.push(`${about}${reason}, skipped`);
  }
}

function fillSecrets(auth: Settings, prefix: string, entry: Entry): void {
  for (const name of Object.keys(AUTH)) assign(auth, AUTH, name, textOf(entry[`${prefix}_${name}`]));
}

function restoreBackstore(work: Work, entry: Entry): void {
  const name = textOf(entry.name);
  const plugin = PLUGINS.find((known) => known === entry.plugin);
  if (!plugin) throw new LioError(`'plugin' not defined or invalid in storageobject ${name}`);
  attempt(work, `Could not create StorageObject ${name}: `, () => {
    const { attributes, id } = createBackstore(work.world, work.machine, {
      plugin,
      name,
      path: normalizePath(textOf(entry.dev)),
      size: numberOf(entry.size),
      serial: textOf(entry.wwn) || undefined,
      writeBack: !!entry.write_back,
      readOnly: !!entry.readonly,
      nullio: !!entry.nullio,
    });
    fill(work, attributes, BACKSTORE_ATTRIBUTES, entry.attributes, `Storage Object ${id}: `);
  });
}

function restoreAcl(work: Work, group: PortalGroup, entry: Entry): void {
  const acl = createAcl(group, textOf(entry.node_wwn));
  if (entry.tag) acl.tag = textOf(entry.tag);
  fill(work, acl.attributes, ACL_ATTRIBUTES, entry.attributes);
  fillSecrets(acl.auth, 'chap', entry);
  each(work, entry.mapped_luns, 'mapped_lun', ['tpg_lun', 'index'], ({ index, tpg_lun, write_protect, alias }) => {
    if (!indexes(group.luns).includes(Number(tpg_lun)))
      throw new LioError(`Could not find matching TPG LUN ${tpg_lun} for MappedLUN ${index}`);
    const mapped = mapLun(work.world, acl, Number(index), Number(tpg_lun), !!write_protect);
    mapped.alias = textOf(alias) || mapped.alias;
  });
}

function restoreGroup(work: Work, target: Target, entry: Entry): void {
  const { world, machine } = work;
  const group = createGroup(target, numberOf(entry.tag));
  group.enabled = !!(entry.enable ?? true);
  fill(work, group.attributes, GROUP_ATTRIBUTES, entry.attributes);
  fill(work, group.parameters, GROUP_PARAMETERS, entry.parameters);
  fillSecrets(group.auth, 'chap', entry);
  each(work, entry.luns, 'LUN', ['index'], ({ index, storage_object, alias }) => {
    const backstore = openLio(machine).backstores.find(({ id }) => `/backstores/${id}` === storage_object);
    if (!backstore) throw new LioError(`Could not find matching StorageObject for LUN ${index}`);
    const lun = createLun(world, group, backstore.id, Number(index));
    lun.alias = textOf(alias) || lun.alias;
  });
  each(work, entry.portals, 'portal', ['ip_address', 'port'], ({ ip_address, port }) => {
    const portal = { address: textOf(ip_address).replace(/[[\]]/g, ''), port: numberOf(port) ?? 0 };
    attempt(work, `Creating NetworkPortal object ${ip_address}:${port} failed: `, () =>
      createPortal(world, machine, target, group, portal),
    );
  });
  each(work, entry.node_acls, 'node_acl', ['node_wwn'], (acl) => restoreAcl(work, group, acl));
}

function restoreTarget(work: Work, { wwn, fabric, tpgs }: Entry): void {
  if (fabric !== 'iscsi')
    throw new LioError(
      fabric === undefined ? `target ${wwn} missing 'fabric' field` : `Unknown fabric '${textOf(fabric)}'`,
    );
  attempt(work, 'Could not create Target object: ', () => {
    const target = createTarget(work.machine, textOf(wwn));
    each(work, tpgs, 'tpg', [], (group) => restoreGroup(work, target, group));
  });
}

/** One target, one storage object, or one of each; neither: everything. */
interface Choice {
  readonly target?: string | undefined;
  readonly backstore?: string | undefined;
}

const isChosen = (choice: Choice, kind: keyof Choice, name: unknown) =>
  (!choice.target && !choice.backstore) || choice[kind] === name;

export function clearConfig(machine: Machine, choice: Choice = {}): void {
  const lio = openLio(machine);
  for (const target of lio.targets.filter(({ wwn }) => isChosen(choice, 'target', wwn))) deleteTarget(machine, target);
  for (const backstore of lio.backstores.filter(({ name }) => isChosen(choice, 'backstore', name)))
    deleteBackstore(machine, backstore);
  if (!choice.target && !choice.backstore) lio.discovery = {};
}

/** Makes what a saved configuration has, and gives what it had to leave out. Throws LioError before it changes anything. */
export function restoreConfig(
  world: World,
  machine: Machine,
  text: string,
  choice: Choice & { readonly clears: boolean },
): string[] {
  const saved = parse(text);
  const backstores = listOf(saved.storage_objects).filter(({ name }) => isChosen(choice, 'backstore', name));
  const targets = listOf(saved.targets).filter(({ wwn }) => isChosen(choice, 'target', wwn));
  if (choice.clears) clearConfig(machine, choice);
  const lio = openLio(machine);
  for (const { plugin, name } of lio.backstores)
    if (backstores.some((entry) => entry.plugin === plugin && entry.name === name))
      throw new LioError(`storageobject '${plugin}:${name}' exist not restoring`);
  for (const { wwn } of lio.targets)
    if (targets.some((entry) => entry.wwn === wwn)) throw new LioError(`target with wwn ${wwn} exist, not restoring`);
  const work: Work = { world, machine, problems: [] };
  each(work, backstores, 'storage object', ['name'], (entry) => restoreBackstore(work, entry));
  each(work, saved.fabric_modules, 'fabricmodule', ['name'], (entry) => {
    if (entry.name !== 'iscsi') return;
    fillSecrets(lio.discovery, 'discovery', entry);
    if (entry.discovery_enable_auth) lio.discovery.enable = '1';
  });
  each(work, targets, 'target', ['wwn'], (entry) => restoreTarget(work, entry));
  return work.problems;
}
