import { schedule } from '../../kernel/events';
import { observerOf } from '../../kernel/observer';
import { peek } from '../../kernel/plain';
import { entryOf, setEntry } from '../../kernel/records';
import type { TransientAttribute } from '../../world/pacemaker';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { byId, descendant } from '../../xml/walk';
import { sendAlert } from '../alerts/send';
import { liveCib } from '../cib/live';
import { nodeStateOf, sanitizeId, withNodeState, withNodeStateChild, withTransientAttribute } from '../cib/status';
import { ATTRIBUTE_MANAGER, editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import { hasPacemaker, hostOf, type PacemakerMachine, partition, partitionDc } from '../peers';
import { attributeOf, attributesOf, dampeningOf, knownNodes, storeAttribute, storeDampening } from './table';

declare module '../../kernel/events' {
  interface EventMap {
    /** A transient attribute changed in the CIB. */
    'pacemaker.attribute-changed': { machine: string; name: string; by: string };
    /** An attribute's dampening delay has elapsed. */
    'attrd.write': { machine: string; name: string };
  }
}

/** Options that apply only when an attribute is first created in the cluster. */
export interface AttributeOptions {
  /** A private attribute is never written to the CIB. */
  isPrivate?: boolean;
  /** How long to wait for further changes before writing to the CIB. */
  delayMs?: Millis | undefined;
}

/**
 * Sets a node's transient attribute through the attribute manager on `machineName`. The value is shared with the whole
 * partition, and written to the CIB after any dampening delay. Null deletes the attribute.
 */
export function setAttribute(
  world: World,
  machineName: string,
  nodeName: string,
  name: string,
  value: string | null,
  options: AttributeOptions = {},
): void {
  observerOf(world)?.(`set attribute ${name} of ${nodeName}`, value ?? 'deleted');
  const members = partition(world, machineName);
  const served = hostOf(world, world.machines[machineName]);
  const manager = members.find((member) => member.name === served?.name);
  if (!manager) return;
  const present = anyValue(manager, name);
  if (options.delayMs && !present && dampeningOf(manager, name) === undefined)
    for (const member of members) storeDampening(member, name, options.delayMs);
  const isPrivate = (present ?? options).isPrivate === true;
  if (!shareAttribute(world, machineName, nodeName, name, value, isPrivate) || isPrivate) return;
  const delay = dampeningOf(manager, name);
  if (!delay) {
    writeAttribute(world, machineName, nodeName, name, value);
    restoreErased(world, manager, name);
    return;
  }
  // Every attribute manager runs its own dampening timer, so the write survives the loss of a node. Another change
  // restarts the timers.
  for (const { name: machine } of members)
    schedule(world, delay, 'attrd.write', { machine, name }, { machine, key: `attrd.write:${machine}:${name}` });
}

/** An attribute is written for all nodes at once. That brings back values that were erased when a controller exited. */
function restoreErased(world: World, manager: PacemakerMachine, name: string): void {
  for (const { pacemaker } of partition(world, manager.name)) {
    const attribute = attributeOf(manager, pacemaker.nodeName, name);
    const cib = liveCib(manager);
    if (attribute && cib && writtenValue(cib, pacemaker.nodeName, name) === null)
      writeAttribute(world, manager.name, pacemaker.nodeName, name, attribute.value);
  }
}

function anyValue(manager: PacemakerMachine, name: string): TransientAttribute | undefined {
  return knownNodes(manager).flatMap((node) => attributeOf(manager, node, name) ?? [])[0];
}

/** Changes an attribute's dampening delay, and writes its pending values immediately. */
export function setDampening(world: World, machine: PacemakerMachine, name: string, delay: Millis): void {
  if ((dampeningOf(machine, name) ?? 0) === delay) return;
  for (const member of partition(world, machine.name)) storeDampening(member, name, delay);
  writeDampened(world, { machine: machine.name, name });
}

/** Writes an attribute to the CIB for every node on which the CIB's value is out of date. */
export function writeDampened(world: World, { machine, name }: { machine: string; name: string }): void {
  const manager = hostOf(world, entryOf(world.machines, machine));
  if (!hasPacemaker(manager)) return;
  for (const node of knownNodes(manager)) {
    const attribute = attributeOf(manager, node, name);
    const cib = liveCib(manager);
    const value = attribute?.value ?? null;
    if (cib && !attribute?.isPrivate && value !== writtenValue(cib, node, name))
      writeAttribute(world, machine, node, name, value);
  }
}

/** Writes all out-of-date attribute values to the CIB, ignoring dampening. */
export function refreshAttributes(world: World, machine: PacemakerMachine): void {
  const names = knownNodes(machine).flatMap((node) => attributesOf(machine, node).map(([name]) => name));
  for (const name of new Set(names)) writeDampened(world, { machine: machine.name, name });
}

function writtenValue(cib: Element, nodeName: string, name: string): string | null {
  const state = nodeStateOf(cib, nodeName);
  const pairs = state && descendant(state, 'transient_attributes', 'instance_attributes')?.children;
  return pairs?.find(({ attributes }) => attributes.name === name)?.attributes.value ?? null;
}

/**
 * Stores a value in every attribute manager of the partition, without writing it to the CIB. Returns whether it
 * changed.
 */
export function shareAttribute(
  world: World,
  machineName: string,
  nodeName: string,
  name: string,
  value: string | null,
  isPrivate = false,
): boolean {
  let changed = false;
  for (const member of partition(world, machineName)) {
    const present = attributeOf(member, nodeName, name);
    if ((present?.value ?? null) === value) continue;
    changed = true;
    const before = present?.value ?? '(unset)';
    logMessage(world, member, 'attrd', 'notice', `Setting ${name}[${nodeName}]: ${before} -> ${value ?? '(unset)'}`);
    storeAttribute(member, nodeName, name, value === null ? null : { value, isPrivate });
  }
  return changed;
}

function writeAttribute(world: World, machineName: string, nodeName: string, name: string, value: string | null): void {
  const nodeId = nodeIdOf(world, machineName, nodeName);
  if (nodeId === null) return;
  const machine = world.machines[machineName];
  const before = machine ? liveCib(machine) : null;
  editLiveCib(
    world,
    machineName,
    (cib) => withTransientAttribute(cib, nodeId, nodeName, name, value),
    ATTRIBUTE_MANAGER,
  );
  const by = describeChange(before, nodeId, name, value);
  schedule(world, 0, 'pacemaker.attribute-changed', { machine: machineName, name, by });
  const facts = { node: nodeName, nodeid: nodeId, attribute_name: name, attribute_value: value ?? '' };
  // The elected attribute writer sends the alert. The simulation uses the DC's node as that writer.
  const writer = partitionDc(world, machineName);
  if (writer) sendAlert(world, writer, 'attribute', facts);
}

/** Describes an attribute change for the "Transition aborted by" log message. */
function describeChange(before: Element | null, nodeId: string, name: string, value: string | null): string {
  const id = `status-${nodeId}-${sanitizeId(name)}`;
  if (value === null) return `deletion of nvpair[@id='${id}']`;
  const known = before !== null && byId(before, id) !== undefined;
  return `${id} doing ${known ? 'modify' : 'create'} ${name}=${value}`;
}

/** A node's id, taken from the running peer or else from the CIB. */
function nodeIdOf(world: World, machineName: string, nodeName: string): string | null {
  const peer = partition(world, machineName).find((member) => member.pacemaker.nodeName === nodeName);
  if (peer) return String(peer.pacemaker.nodeId);
  const machine = world.machines[machineName];
  const cib = machine && liveCib(machine);
  if (cib && nodeStateOf(cib, nodeName)?.attributes.remote_node) return nodeName;
  const nodes = cib?.children[0]?.children.find((child) => child.name === 'nodes');
  return nodes?.children.find((node) => node.attributes.uname === nodeName)?.attributes.id ?? null;
}

/** Replaces these nodes' transient attributes in the CIB with all their non-private attributes. */
export function writeAllAttributes(world: World, machineName: string, nodeNames: readonly string[]): void {
  const manager = world.machines[machineName];
  if (!hasPacemaker(manager)) return;
  const nodes = nodeNames.flatMap((name) => {
    const id = nodeIdOf(world, machineName, name);
    const pairs = attributesOf(manager, name).filter(([, attribute]) => !attribute.isPrivate);
    const values = pairs.map(([attribute, { value }]) => [attribute, value] as const);
    return id === null ? [] : [{ name, id, values }];
  });
  if (nodes.length === 0) return;
  editLiveCib(
    world,
    machineName,
    (cib) => nodes.reduce((tree, node) => withAttributesOf(tree, node), cib),
    ATTRIBUTE_MANAGER,
  );
}

interface NodeAttributes {
  name: string;
  id: string;
  values: readonly (readonly [string, string])[];
}

function withAttributesOf(cib: Element, { name, id, values }: NodeAttributes): Element {
  const present = withNodeStateChild(withNodeState(cib, id, name, {}), name, 'transient_attributes', null);
  return values.reduce((tree, [attribute, value]) => withTransientAttribute(tree, id, name, attribute, value), present);
}

/** Synchronizes two attribute managers: each receives the attributes of the other's node and its remote nodes. */
export function exchangeAttributes(first: PacemakerMachine, second: PacemakerMachine): void {
  copyOwn(first, second);
  copyOwn(second, first);
}

function copyOwn(from: PacemakerMachine, to: PacemakerMachine): void {
  const [theirs, ours] = [from, to].map(({ pacemaker }) => peek(pacemaker, 'dampening'));
  if (Object.keys(theirs ?? {}).some((key) => !Object.hasOwn(ours ?? {}, key)))
    to.pacemaker.dampening = { ...theirs, ...ours };
  for (const nodeName of [from.pacemaker.nodeName, ...Object.keys(peek(from.pacemaker, 'connections') ?? {})])
    copyRow(from, to, nodeName);
}

function copyRow(from: PacemakerMachine, to: PacemakerMachine, nodeName: string): void {
  const [own, known] = [from, to].map(({ pacemaker }) => peek(peek(pacemaker, 'attributes'), nodeName));
  if (!own || JSON.stringify(own) === JSON.stringify(known)) return;
  const copy: typeof own = {};
  for (const [name, attribute] of Object.entries(own)) setEntry(copy, name, { ...attribute });
  setEntry(to.pacemaker.attributes, nodeName, copy);
}

/** Removes a lost node's attributes from an attribute manager. */
export function forgetNode(world: World, machine: PacemakerMachine, nodeName: string): void {
  if (!Object.hasOwn(machine.pacemaker.attributes, nodeName)) return;
  logMessage(world, machine, 'attrd', 'notice', `Node ${nodeName} state is now lost`);
  logMessage(world, machine, 'attrd', 'notice', `Removing all ${nodeName} attributes for peer loss`);
  delete machine.pacemaker.attributes[nodeName];
  const deleted = peek(machine.pacemaker, 'deletedAttributes');
  if (deleted) machine.pacemaker.deletedAttributes = deleted.filter(({ node }) => node !== nodeName);
}
