/** Decides which resources are probed on which nodes. probe-orderings.ts orders other actions after the probes. */

import { Exit } from '../model/history';
import type { Clone, Node, Primitive, Resource, Status } from '../model/resource';
import { Role } from '../model/role';
import { activeNodes, primitivesOf } from '../model/tree';
import { isBundleNode } from '../placement/starting-scores';
import { isTrue } from '../values/interval';
import type { Cause } from './action';
import { discoveryOf } from './discovery';
import type { Draft } from './draft';
import { awaitUnfencing } from './unfencing';

/** A probe on a guest that is skipped, because an operation on the guest's container gives the same information. */
export interface Substitute {
  readonly resource: Primitive;
  readonly machine: Primitive;
  readonly task: 'probe' | 'stop';
}

const UNKNOWN: Cause = { kind: 'state-unknown' };
const EXPECT_STOPPED = { op_target_rc: String(Exit.NotRunning) };
const EXPECT_PROMOTED = { op_target_rc: String(Exit.Promoted) };

/** The conditions under which a resource is not probed on a node. */
const EXEMPTIONS: readonly ((resource: Primitive, node: Node) => boolean)[] = [
  ({ orphan }) => orphan,
  ({ container, remoteNode }) => container !== null && remoteNode === null,
  // Fence devices and remote connections can run only on cluster nodes.
  ({ isFenceDevice, remoteNode }, { connection }) => connection !== null && (isFenceDevice || remoteNode !== null),
  // Guests cannot be nested.
  ({ contents }, { kind }) => kind === 'guest' && contents.some((each) => each.remoteNode),
];

/** A condition on a guest container's current status and assigned node. */
type MachineState = (status: Status, target: Node | null) => boolean;

/**
 * The container states in which a guest is not probed, each with the container operation that replaces the probes. The
 * first match applies.
 */
const UNPROBED_GUESTS: readonly (readonly [MachineState, Substitute['task'] | null])[] = [
  [({ activeOn, knownOn }, target) => activeOn.length === 0 && target !== null && !knownOn.has(target), 'probe'],
  [({ activeOn }) => activeOn.length === 0, null],
  [({ activeOn, failed }, target) => failed || target !== activeOn[0], 'stop'],
];

export function addProbes(draft: Draft): Substitute[] {
  const { cluster, placement } = draft;
  const substitutes: Substitute[] = [];
  if (!cluster.options.enableStartupProbes) return substitutes;
  const isDiscoverable = discoveryOf(cluster);
  for (const node of cluster.nodes) {
    if (!placement.isOnline(node) || draft.unclean.has(node) || !node.probesEnabled) continue;
    if (!isTrue(node.attributes.get('probe_complete') ?? 'true')) {
      addReprobe(draft, node);
      continue;
    }
    const machine = node.connection?.container;
    const task = machine && UNPROBED_GUESTS.find(([fits]) => fits(machine.status, draft.target(machine).node))?.[1];
    if (machine && task === null) continue;
    for (const whole of draft.resources)
      for (const resource of unknownOn(draft, whole, node)) {
        if (EXEMPTIONS.some((holds) => holds(resource, node)) || !isDiscoverable(resource, node)) continue;
        if (machine && task) substitutes.push({ resource, machine, task });
        else addProbe(draft, resource, node);
      }
  }
  return substitutes;
}

/** A node whose attribute `probe_complete` is false is told to probe all its resources again. */
function addReprobe(draft: Draft, node: Node): void {
  const action = draft.event(null, `probe_again-${node.name}`, node, false);
  action.operation = 'probe_again';
  action.meta = { op_no_wait: 'true' };
  action.required.assert(UNKNOWN);
}

function addProbe(draft: Draft, resource: Primitive, node: Node): void {
  const probe = draft.operation(resource, 'probe', node, UNKNOWN);
  const { activeOn, role } = resource.status;
  if (!activeOn.includes(node)) probe.meta = EXPECT_STOPPED;
  else if (role === Role.Promoted) probe.meta = EXPECT_PROMOTED;
  awaitUnfencing(draft, resource, probe, []);
}

const NONE: readonly Primitive[] = [];

/** The primitives of a resource that could run on a node and whose state there is unknown. */
function unknownOn(draft: Draft, resource: Resource, node: Node): readonly Primitive[] {
  if (resource.kind === 'bundle') {
    const own = resource.replicas.find(({ connection }) => connection === node.connection)?.instance;
    if (isBundleNode(node)) return own ? unknownOn(draft, own, node) : NONE;
    return resource.children.flatMap((part) => (part === resource.clone ? NONE : unknownOn(draft, part, node)));
  }
  if (isBundleNode(node) && resource.top.kind !== 'bundle') return NONE;
  if (resource.kind === 'primitive') return resource.status.knownOn.has(node) ? NONE : [resource];
  if (resource.kind === 'clone' && !resource.unique) return unknownInstance(draft, resource, node);
  return primitivesOf(resource).filter(({ status }) => !status.knownOn.has(node));
}

/**
 * The primitives to probe for an anonymous clone. One instance is probed for all: the one that is active on, known on,
 * or assigned to the node.
 */
function unknownInstance(draft: Draft, { children }: Clone, node: Node): readonly Primitive[] {
  const isKnown = (twin: Resource) => twin.kind === 'primitive' && twin.status.knownOn.has(node);
  const instance =
    children.find((each) => activeNodes(each).includes(node)) ??
    children.find((each) => primitivesOf(each).some(isKnown)) ??
    children.find((each) => draft.placement.nodesOf(each).includes(node)) ??
    children[0];
  return instance
    ? primitivesOf(instance).filter(({ baseId }) => !draft.cluster.instancesOf(baseId).some(isKnown))
    : NONE;
}
