/**
 * Before 1.3.0, a site's prepared cluster had one fence_apc_snmp device for all of a server's outlets on a PDU. That agent
 * switches only the first, and reports success while the server runs on. Each outlet gets its own device, as it does today.
 */
import { recover } from '../../kernel/expected-errors';
import { readFileIfThere } from '../../machine/files';
import { writeCommunity } from '../../network/rack';
import { diskDigest } from '../../pacemaker/cib/digest';
import type { PendingEvent } from '../../world/event';
import type { Machine, MachineState } from '../../world/machine';
import type { Rack } from '../../world/rack';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { formatXml } from '../../xml/format';
import { element } from '../../xml/new';
import { parseXml, XmlError } from '../../xml/parse';
import { ensurePath, updateAt, withAttributes } from '../../xml/tree';
import { byId, childNamed, descendant } from '../../xml/walk';
import { changeText, mapStates, withFields } from './systems';

const CIB_PATH = '/var/lib/pacemaker/cib/cib.xml';

interface SharedDevice {
  readonly id: string;
  readonly node: string;
  readonly plugs: readonly string[];
}

const valueIn = (set: Element | undefined, name: string) =>
  set?.children.find(({ attributes }) => attributes.name === name)?.attributes.value;

/** A node's devices were numbered in this order: its BMC, and then each PDU that feeds it. */
function preparedId(node: string, address: string, { bmcs, pdus }: Rack): string {
  const feeding = pdus.filter(({ outlets }) => outlets.some(({ machine }) => machine === node));
  const before =
    bmcs.filter(({ machine }) => machine === node).length + feeding.findIndex((pdu) => pdu.address === address);
  return before === 0 ? `fence-${node}` : `fence-${node}_${before + 1}`;
}

/** Recognises a prepared device by all that Quorate gave it. Options that the user has added leave it Quorate's. */
function asShared(primitive: Element, rack: Rack): SharedDevice[] {
  const { id, type } = primitive.attributes;
  const parameter = (name: string) => valueIn(childNamed(primitive, 'instance_attributes'), name);
  const [node = '', mapped] = parameter('pcmk_host_map')?.split(':') ?? [];
  const pdu = rack.pdus.find(({ address }) => address === parameter('ip'));
  if (type !== 'fence_apc_snmp' || !pdu || parameter('community') !== writeCommunity(pdu)) return [];
  if (id !== preparedId(node, pdu.address, rack)) return [];

  const plugs = pdu.outlets.flatMap(({ machine }, at) => (machine === node ? String(at + 1) : []));
  return plugs.length > 1 && mapped === plugs.join(',') ? [{ id, node, plugs }] : [];
}

/** Quorate named every cluster that it prepared `cluster`. */
const hasPreparedName = (cib: Element): boolean =>
  descendant(cib, 'configuration', 'crm_config')?.children.some((set) => valueIn(set, 'cluster-name') === 'cluster') ??
  false;

/** Only the user's own machines keep their description. */
const mayBePrepared = ({ ownSite }: World): boolean =>
  !ownSite || /\bprepared["']?\s*:\s*["']?cluster\b/.test(ownSite.description.replaceAll(/(^|\s)#.*/g, ''));

/** The device under `id`, for one plug. Only the first keeps its delay, or the delays would add up. */
function forPlug(part: Element, shared: SharedDevice, id: string, plug: string): Element {
  const attributes = { ...part.attributes };
  if (attributes.id) attributes.id = id === shared.id ? attributes.id : id + attributes.id.replace(shared.id, '');
  if (attributes.name === 'pcmk_host_map') attributes.value = `${shared.node}:${plug}`;

  const children = part.children.filter((child) => id === shared.id || child.attributes.name !== 'pcmk_delay_base');
  return element(
    part.name,
    attributes,
    children.map((child) => forPlug(child, shared, id, plug)),
  );
}

function changeSection(cib: Element, name: string, change: (children: Element[]) => Element[]): Element {
  const { root, path } = ensurePath(cib, ['configuration', name]);
  return updateAt(root, path, (section) => ({ ...section, children: change(section.children) }));
}

/** All devices of a level must succeed. */
function inOneLevel(levels: Element[], { id, node }: SharedDevice, ids: readonly string[]): Element[] {
  const listed = (level: Element) => level.attributes.devices?.split(',') ?? [];
  if (!levels.some((level) => level.attributes.target === node || listed(level).includes(id)))
    return [
      ...levels,
      element('fencing-level', { index: '1', devices: ids.join(','), target: node, id: `fl-${node}-1` }),
    ];

  return levels.map((level) => {
    const devices = listed(level).flatMap((each) => (each === id ? ids : each));
    return withAttributes(level, { devices: devices.join(',') });
  });
}

function split(cib: Element, shared: SharedDevice): Element {
  const ids = [shared.id];
  for (let number = 2; ids.length < shared.plugs.length; number++)
    if (!byId(cib, `fence-${shared.node}_${number}`)) ids.push(`fence-${shared.node}_${number}`);

  const withDevices = changeSection(cib, 'resources', (resources) =>
    resources.flatMap((each) =>
      each.attributes.id === shared.id ? ids.map((id, at) => forPlug(each, shared, id, shared.plugs[at] ?? '')) : each,
    ),
  );
  return changeSection(withDevices, 'fencing-topology', (levels) => inOneLevel(levels, shared, ids));
}

/** Every copy changes alike and keeps its version, so the nodes still agree on which is the newest. */
function inCib(cib: Element, rack: Rack): Element {
  if (!hasPreparedName(cib)) return cib;

  const resources = descendant(cib, 'configuration', 'resources')?.children ?? [];
  return resources.flatMap((each) => asShared(each, rack)).reduce(split, cib);
}

function onDisk(state: MachineState, rack: Rack): MachineState {
  const text = readFileIfThere(state as Machine, CIB_PATH);
  const stored = text === undefined ? null : recover(XmlError, null, () => parseXml(text, { comments: true }));
  const cib = stored && inCib(stored, rack);
  if (!stored || !cib || cib === stored) return state;

  // A file that was edited by hand keeps its wrong digest.
  const sign = (digest: string) => (digest.trim() === diskDigest(stored) ? diskDigest(cib) : digest);
  const root = changeText(state.root, CIB_PATH, () => formatXml(cib));
  return { ...state, root: changeText(root, `${CIB_PATH}.sig`, sign) };
}

export function splitOutletDevices(world: World): World {
  const { rack } = world;
  if (!rack?.pdus.length || !mayBePrepared(world)) return world;

  let { sequence } = world;
  const due: PendingEvent[] = [];
  const inMemory = (state: MachineState): MachineState => {
    const { name: machine, pacemaker, frozen } = state;
    const cib = pacemaker?.cib && inCib(pacemaker.cib, rack);
    if (!pacemaker || cib === pacemaker.cib || !cib) return state;

    // The fencer registers the new devices, and the DC starts them. Frozen events have relative times.
    const payload = { machine, configuration: true, client: 'cibadmin', by: null, isPatch: true };
    const event = { sequence: sequence++, type: 'pacemaker.cib-changed', payload, key: null, machine, cause: null };
    if (!frozen) due.push({ ...event, time: world.now });
    return withFields(state, {
      pacemaker: { ...pacemaker, cib },
      frozen: frozen && [{ ...event, time: 0 }, ...frozen],
    });
  };

  const changed = mapStates(world, (state) => inMemory(onDisk(state, rack)));
  const queue = due.length > 0 ? [...world.queue, ...due].sort((a, b) => a.time - b.time) : world.queue;
  return withFields(changed, { sequence, queue });
}
