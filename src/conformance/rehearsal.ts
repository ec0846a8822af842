/**
 * Rehearses the CIBs of the scheduler's cases. Each copy must settle where the real crm_simulate does, and again after the
 * node with the most resources has lost its power. A refusal fails both.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { clustersOf } from '../analysis/facts/clusters';
import { worldFacts } from '../analysis/facts/world-facts';
import { injectFault } from '../faults/inject';
import { planOfFiles } from '../incidents/rehearsal/files';
import { RehearsalError } from '../incidents/rehearsal/refusals';
import { rehearsalWorld } from '../incidents/rehearsal/world';
import { type KindPattern, matchesKind } from '../kernel/history-kinds';
import { Role } from '../pacemaker/scheduler/model/role';
import { readStatus } from '../pacemaker/scheduler/state';
import { isTrue } from '../pacemaker/scheduler/values/interval';
import { Simulation } from '../simulation/simulation';
import type { HistoryEntry } from '../world/history';
import type { World } from '../world/world';
import { parseXml } from '../xml/parse';
import { childNamed } from '../xml/walk';
import { type Settled, settledBy } from './crm-simulate';
import type { ConformanceOptions, ConformanceResult, Failure } from './recording';

/** For a CIB that tells no time. */
const FILE_TIME = Date.UTC(2024, 2, 1);
const QUIET_MS = 30_000;
const SETTLE_MS = 600_000;

const POLL_MS = 1_100;
const CHANGES: readonly KindPattern[] = [
  'pacemaker.dc',
  'pacemaker.fenced',
  'pacemaker.fencing',
  'pacemaker.joined',
  'pacemaker.membership',
  'power.*',
  'quorum.*',
  'resource.*',
  'token.*',
];
const EVENTS_MAX = 20_000;

const isEligible = (cib: string) => cib.includes('<lrm_rsc_op') && !/<bundle|name="remote-node"/.test(cib);

export async function runRehearsalConformance(
  data: string,
  { filter = '' }: ConformanceOptions,
): Promise<ConformanceResult> {
  const folder = join(data, 'scheduler/xml');
  const failures: Failure[] = [];
  let total = 0;
  for (const file of readdirSync(folder).sort()) {
    const name = file.replace(/\.xml\.gz$/, '');
    const bytes = name.includes(filter) ? gunzipSync(readFileSync(join(folder, file))) : undefined;
    if (!bytes || !isEligible(bytes.toString())) continue;
    for (const [stage, detail] of Object.entries(await rehearse(bytes))) {
      total++;
      if (detail !== null) failures.push({ id: `${name} (${stage})`, detail });
    }
  }
  return { area: 'rehearsal', passed: total - failures.length, total, failures };
}

/** What is wrong at each stage. Without a second node there is no cluster left to compare after the loss of one. */
async function rehearse(bytes: Buffer): Promise<{ settled: string | null; 'power-off'?: string | null }> {
  let world: World;
  try {
    world = await rehearsalWorld(
      await planOfFiles([{ path: 'cib.xml', bytes, time: FILE_TIME, isFromArchive: false }]),
      1,
    );
  } catch (error) {
    if (!(error instanceof RehearsalError)) throw error;
    return { settled: `refused: ${error.message}`, 'power-off': `refused: ${error.message}` };
  }
  const time = world.epoch + world.now;
  const simulation = new Simulation({ ...world, discardsLogs: true });
  const start = await settle(simulation);
  const planned = settledBy(bytes.toString(), time);
  const hasLostDc = planned.nodes.some((node) => node.is_dc === 'true' && node.online === 'false');
  const first = hasLostDc ? settledBy(withElectedDc(planned, start.world), time) : planned;
  const settled = difference(start, first);
  const members = first.nodes.filter(({ type }) => type === 'member');
  const online = members.filter(
    (node) => node.online === 'true' && node.shutdown === 'false' && node.unclean === 'false',
  );
  const [victim] = online.toSorted((a, b) => Number(b.resources_running) - Number(a.resources_running));
  if (!victim || online.filter(({ pending }) => pending === 'false').length < 2) return { settled };
  const machine = world.rehearsal?.machines.find(({ node }) => node === victim.name)?.name ?? '';
  simulation.runtime.transact((draft) => injectFault(draft, { kind: 'power', machine, action: 'off' }));
  const recovery = await settle(simulation);
  const events = ['--node-fail', victim.name ?? '', '--quorum', keepsQuorum(first.cib, members.length) ? '1' : '0'];
  const second = settledBy(withElectedDc(first, simulation.world), time + 2 * QUIET_MS, events);
  return { settled, 'power-off': difference(recovery, second) };
}

/** Whether a majority is left after the loss of one member. Without corosync.conf, two nodes have two_node. */
function keepsQuorum(cib: string, members: number): boolean {
  const root = parseXml(cib);
  const voters = (childNamed(root, 'status')?.children ?? []).filter(
    ({ attributes }) => isTrue(attributes.in_ccm) && !isTrue(attributes.remote_node),
  );
  return isTrue(root.attributes['have-quorum']) && (members === 2 || 2 * (voters.length - 1) > members);
}

/** crm_simulate holds no election, so a rule about `#is_dc` would fit no node. Which node wins is a matter of chance. */
function withElectedDc({ cib, nodes }: Settled, world: World): string {
  const dc = nodes.find(({ name }) => name === clustersOf(world)[0]?.machine.pacemaker?.controller.dc);
  return dc ? cib.replace(/dc-uuid="[^"]*"/, `dc-uuid="${dc.id}"`) : cib;
}

interface Run {
  readonly world: World;
  readonly isSettled: boolean;
  readonly history: readonly HistoryEntry[];
}

async function settle({ runtime }: Simulation): Promise<Run> {
  const { now: began, sequence } = runtime.world;
  const lastChange = ({ history }: World) => history.findLast(({ kind }) => matchesKind(kind, CHANGES))?.time ?? 0;
  const isQuiet = (world: World) => world.now - lastChange(world) >= QUIET_MS && worldFacts(world).idle;
  const isEndless = () => runtime.world.sequence > sequence + EVENTS_MAX || runtime.world.now > began + SETTLE_MS;
  await runtime.run(began + QUIET_MS, isEndless);
  while (!isQuiet(runtime.world) && !isEndless()) await runtime.run(runtime.world.now + POLL_MS, isEndless);
  const { world } = runtime;
  return { world, isSettled: isQuiet(world), history: world.history.filter(({ id }) => id >= sequence) };
}

function difference({ world, isSettled, history }: Run, expected: Settled): string | null {
  if (!isSettled) return 'it never settles';
  const placement = placementOf(world);
  const remotes = world.rehearsal?.machines.flatMap(({ kind, node }) => (kind === 'remote' ? node : [])) ?? [];
  // Only a connection has reason to fail, when its node is fenced or its host is lost.
  const failed = history.filter(({ kind, facts }) => kind === 'resource.failed' && !remotes.includes(facts.resource));
  const lists = {
    missing: without(expected.placement, placement),
    extra: without(placement, expected.placement),
    failed: failed.map(({ facts }) => `${facts.operation} of ${facts.resource}@${facts.node} (${facts.rc})`),
  };
  const parts = Object.entries(lists).flatMap(([kind, list]) => (list.length > 0 ? `${kind}: ${list.join(', ')}` : []));
  return parts.join('; ') || null;
}

function placementOf(world: World): string[] {
  const [cluster] = clustersOf(world);
  return (cluster ? readStatus(cluster.cib, world.epoch + world.now).all : []).flatMap((each) =>
    each.kind === 'primitive'
      ? each.status.activeOn.map(({ name }) => {
          const id = each.unique && each.instance !== null ? each.id : each.id.replace(/:\d+$/, '');
          return `${id}@${name}${each.status.role === Role.Promoted ? ' promoted' : ''}`;
        })
      : [],
  );
}

/** An instance may be on a node twice, so each entry of `others` takes away one. */
function without(entries: readonly string[], others: readonly string[]): string[] {
  const left = [...others];
  return entries.filter((entry) => {
    const at = left.indexOf(entry);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}
