import type { Ban } from '../../model/cluster';
import type { HistoryEntry } from '../../model/history';
import type {
  Demand,
  Failure,
  FenceCause,
  History,
  Node,
  Primitive,
  Resource,
  Status,
  UnmanagedCause,
} from '../../model/resource';
import { Role } from '../../model/role';
import { isTrue } from '../../values/interval';
import { compareVersionText } from '../../values/version-text';
import type { Configuration } from '../configuration';
import { blankStatus, NO_HISTORY } from '../configuration/resources';
import type { Draft } from '../reader';
import { FailCounts } from './fail-counts';

type StatusDraft = Draft<Status> & {
  activeOn: Node[];
  knownOn: Set<Node>;
  histories: History[];
  demands: Demand[];
  danglingOn: Node[];
};

/** Collects what the status section implies. It is the only writer of a resource's status. */
export class Ledger {
  readonly bans: Ban[] = [];
  readonly demands: Demand[] = [];
  readonly failures: Failure[] = [];
  readonly failCounts: FailCounts;
  readonly hasQuorum: boolean;
  readonly hasFenceDevice: boolean;

  constructor(
    readonly configuration: Configuration,
    /** The CIB is a saved one, whose passwords may have been blanked. */
    readonly sanitized: boolean,
  ) {
    const { reader, options, tree } = configuration;
    const { 'have-quorum': quorum, crm_feature_set: featureSet = '' } = reader.cib.attributes;
    this.failCounts = new FailCounts(reader.now, compareVersionText(featureSet, '3.0.13') >= 0);
    this.hasQuorum = isTrue(quorum);
    this.hasFenceDevice =
      options.haveWatchdog || tree.all.some((each) => each.kind === 'primitive' && each.isFenceDevice);
  }

  status(resource: Draft<Primitive>): StatusDraft {
    if (resource.status === NO_HISTORY) resource.status = blankStatus();
    return resource.status as StatusDraft;
  }

  ban(
    resource: Resource,
    node: Node | null,
    cause: Ban['cause'],
    source: string | null = null,
    role: Role = Role.Unknown,
  ): void {
    this.bans.push({ resource, node, role, cause, source });
  }

  demand(
    task: Demand['task'],
    resource: Primitive,
    node: Node,
    cause: Demand['cause'],
    entry: HistoryEntry | null = null,
  ): void {
    const { demands } = this.status(resource);
    if (demands.some((each) => each.task === task && each.node === node)) return;
    const demand = { task, resource, node, cause, entry };
    demands.push(demand);
    this.demands.push(demand);
    const isOutOfReach = !node.online && !node.unclean && node.kind !== 'guest';
    if (task === 'stop' && isOutOfReach && !resource.unmanaged) this.fence(node, { kind: 'actions-unrunnable' });
  }

  list(failure: Failure): void {
    const isListed = this.failures.some(({ node, entry }) => node === failure.node && entry.key === failure.entry.key);
    if (failure.node.online && !isListed) this.failures.push(failure);
  }

  /** It has failed, and only a stop can recover it. */
  breakDown(resource: Primitive): void {
    Object.assign(this.status(resource), { failed: true, mustStop: true });
  }

  block(resource: Draft<Resource>, cause: UnmanagedCause): void {
    resource.unmanaged ??= cause;
    resource.blocked = true;
  }

  activate(resource: Draft<Primitive>, node: Node): void {
    const { activeOn } = this.status(resource);
    if (activeOn.includes(node)) return;
    activeOn.push(node);
    (node.active as Primitive[]).push(resource);
    if (node.maintenance) {
      resource.unmanaged ??= 'node-maintenance';
      resource.maintenance = true;
    }
    if (activeOn.length < 2 || resource.unmanaged || resource.multipleActive !== 'block') return;
    const { parent } = resource;
    const together =
      parent && parent.kind !== 'clone' && parent.multipleActive === 'block' ? parent.children : [resource];
    for (const each of together) this.block(each, 'multiple-active');
  }

  /** A guest is fenced by restarting its machine. */
  fence(node: Draft<Node>, cause: FenceCause): void {
    const machine = node.connection?.container;
    if (machine) {
      if (machine.status.failed || machine.unmanaged) return;
      this.breakDown(machine);
    } else {
      const isKnown = node.connection ? node.needsReset : node.unclean !== null;
      node.unclean ??= cause;
      if (isKnown || node.connection?.unmanaged) return;
      node.unclean = cause;
    }
    node.needsReset = node.connection !== null;
    this.configuration.reader.findings.push({ kind: 'fencing', node, cause, possible: this.canFence(node) });
  }

  canFence(node: Node): boolean {
    const { options } = this.configuration;
    const machine = node.connection?.container;
    if (machine) return machine.status.activeOn.every((host) => host.online || this.canFence(host));
    if (!options.stonithEnabled || !this.hasFenceDevice) return false;
    // A partition without quorum may still fence its own members.
    return this.hasQuorum || options.noQuorumPolicy === 'ignore' || node.online;
  }
}
