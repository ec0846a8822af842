/** Compares every field of the world that has no comparison of its own, so a new field is shown without a change here. */
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Value } from '../../grading/state/entries';
import type { Change } from './change';
import { MACHINE_RECORDS, NESTED_RECORDS, WORLD_RECORDS } from './harmless';

/** See files.ts. */
const FILE_TREES: readonly string[] = ['root', 'links', 'volumes'] satisfies (keyof Machine)[];

/** Whole machines, which count only by being there. */
const COPIES = /^(saved|snapshots\.[^.]+\.(state|images)|libvirt\.domains\..+\.root)$/;

const TOPICS: readonly (readonly [path: RegExp, topics: readonly string[]])[] = [
  [/^network\.firewall/, ['firewall', 'zone', 'service', 'address']],
  [/^network\.tables/, ['filter']],
  [/^network\./, ['address', 'route', 'link', 'guest']],
  [/^(networks|pools|libvirt|domain|disks|snapshots|autostart|cpus|memoryMib)\b/, ['guest', 'network', 'pool']],
  [/^lio\./, ['backstore', 'target']],
  [/^drbd\./, ['drbd']],
  [/^mounts\./, ['mount']],
  [/^packages\./, ['package']],
  [/^hostname$/, ['hostname']],
];

type Difference = [path: string, old: Value, present: Value];

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** An item's position shifts when another is added. */
function nameOf(item: unknown, at: number): string {
  if (!isObject(item)) return String(item);

  const name = 'attributes' in item && 'children' in item ? `${item.name}[${at}]` : item.name;
  return String(name ?? item.wwn ?? item.target ?? item.address ?? item.destination ?? item.index ?? at);
}

function childrenOf(value: unknown): Map<string, unknown> {
  if (!Array.isArray(value)) return new Map(isObject(value) ? Object.entries(value) : []);

  const children = new Map<string, unknown>();
  for (const [at, item] of value.entries()) {
    const name = nameOf(item, at);
    children.set(children.has(name) ? `${name}[${at}]` : name, item);
  }
  return children;
}

const leafOf = (value: unknown): Value =>
  value === undefined || value === null || value === false || isObject(value) ? false : String(value);

function* differences(path: string, before: unknown, after: unknown): Iterable<Difference> {
  if (before === after) return;

  if (COPIES.test(path)) {
    if (!before !== !after) yield [path, !!before, !!after];
    return;
  }

  if (leafOf(before) !== leafOf(after)) yield [path, leafOf(before), leafOf(after)];
  yield* differencesBelow(`${path}.`, before, after, (name) => NESTED_RECORDS.has(name));
}

function* differencesBelow(
  prefix: string,
  before: unknown,
  after: unknown,
  isSkipped: (name: string) => boolean,
): Iterable<Difference> {
  const old = childrenOf(before);
  const present = childrenOf(after);

  for (const name of new Set([...present.keys(), ...old.keys()]))
    if (!isSkipped(name)) yield* differences(prefix + name, old.get(name), present.get(name));
}

const changeOf = (subject: string, [path, old, present]: Difference): Change => ({
  id: `${subject} field ${path}`,
  part: 'field',
  topics: ['power', ...(TOPICS.find(([pattern]) => pattern.test(path))?.[1] ?? [])],
  subject,
  key: path,
  now: present,
  was: { now: old },
});

export function machineFieldChanges(before: Machine, after: Machine): Change[] {
  const isSkipped = (name: string) => MACHINE_RECORDS.has(name) || FILE_TREES.includes(name);
  return [...differencesBelow('', before, after, isSkipped)].map((each) => changeOf(after.name, each));
}

export function worldFieldChanges(before: World, after: World): Change[] {
  const outline = (world: World) => ({ ...world, machines: Object.keys(world.machines) });
  const host = Object.values(after.machines).find(({ kind }) => kind === 'hypervisor')?.name ?? after.name;

  const found = differencesBelow('', outline(before), outline(after), (name) => WORLD_RECORDS.has(name));
  return [...found].map((each) => changeOf(host, each));
}
