/** The scheduler's first stage, which reads a CIB into a `Cluster`. */

import type { Element } from '../../../world/xml';
import { COURSE } from '../../release/course';
import type { Release } from '../../release/types';
import type { Cluster } from '../model/cluster';
import type { Constraints } from '../model/constraints';
import { readConfiguration } from './configuration';
import { readConstraints } from './constraints';
import { applyTicketLoss, readTickets } from './constraints/tickets';
import { Reader } from './reader';
import { readStatusSection } from './status';
import { definitionChange, digestParameters } from './status/digests';
import { Ledger } from './status/ledger';
import { updateLocks } from './status/locks';
import { checkSafeguards } from './status/safeguards';
import { applyFailCounts } from './status/thresholds';

export interface ReadOptions {
  /** Defaults to the course's. */
  readonly release?: Release;
  /**
   * Whether the CIB comes from a running cluster. In a saved CIB, a change to private parameters alone is assumed to be
   * sanitized passwords.
   */
  readonly live?: boolean;
  /** Cluster properties whose defaults differ in this build of Pacemaker. */
  readonly defaults?: ReadonlyMap<string, string> | undefined;
}

interface Reading {
  readonly cluster: Omit<Cluster, 'constraints'>;
  readonly ledger: Ledger;
  /** Reads them at the first call, since most status displays need none. */
  constraints(): Constraints;
}

function read(cib: Element, nowMs: number, { live = false, defaults, release = COURSE }: ReadOptions): Reading {
  const reader = new Reader(cib, Math.floor(nowMs / 1000), release);
  const configuration = readConfiguration(reader, defaults);
  const { options, tree, definitions } = configuration;
  const ledger = new Ledger(configuration, !live);
  checkSafeguards(ledger);
  readStatusSection(ledger);
  const nodes = configuration.nodes.sorted();
  const tickets = readTickets(configuration);

  const cluster: Reading['cluster'] = {
    cib,
    release,
    now: reader.now,
    options,
    hasQuorum: ledger.hasQuorum,
    hasFenceDevice: ledger.hasFenceDevice,
    usesUnfencing: tree.usesUnfencing,
    dc: nodes.find((node) => node.isDc) ?? null,
    nodes,
    resources: tree.outermost,
    all: tree.all,
    tickets,
    failures: ledger.failures,
    bans: ledger.bans,
    demands: ledger.demands,
    findings: reader.findings,
    node: (name) => configuration.nodes.named(name),
    resource: (id) => tree.byId.get(id),
    instancesOf: (baseId) => tree.byBaseId.get(baseId) ?? [],
    parameters: (resource, node) => definitions.parameters(resource, node),
    operation: (resource, task, intervalMs, node) => definitions.operation(resource, task, intervalMs, node),
    definitionChange: (resource, node, entry) => definitionChange(definitions, resource, node, entry, !live),
    digestParameters: (resource, task, intervalMs, node) =>
      digestParameters(definitions, resource, task, intervalMs, node),
    failCount: (resource, node) => ledger.failCounts.of(resource, node),
    canFence: (node) => ledger.canFence(node),
    recheckAt: () => reader.recheckAt,
  };

  let known: Constraints | undefined;
  const constraints = () => {
    known ??= readConstraints(configuration, nodes, tickets);
    return known;
  };
  return { cluster, ledger, constraints };
}

/**
 * Reads a cluster for status displays. Unlike `readCluster`, it does not apply fail counts, and applies ticket loss
 * only on request.
 */
export function readStatus(
  cib: Element,
  nowMs: number,
  { ticketLoss = false, pending = true, release = COURSE } = {},
): Cluster {
  const { cluster, ledger, constraints } = read(cib, nowMs, { release });
  if (!pending) for (const each of cluster.all) if (each.kind === 'primitive') ledger.status(each).pending = null;
  if (ticketLoss) for (const dependency of constraints().tickets) applyTicketLoss(ledger, dependency);
  return {
    ...cluster,
    get constraints() {
      return constraints();
    },
  };
}

export function readCluster(cib: Element, nowMs: number, options: ReadOptions = {}): Cluster {
  const { cluster, ledger, constraints } = read(cib, nowMs, options);
  for (const dependency of constraints().tickets) applyTicketLoss(ledger, dependency);
  applyFailCounts(ledger);
  updateLocks(ledger);
  // V8 keeps a literal's getter, and all that it refers to, until a full garbage collection. So the scheduler gets none.
  return Object.assign(cluster, { constraints: constraints() });
}
