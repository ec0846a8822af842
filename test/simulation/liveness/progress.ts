/** States that daemons must leave by themselves. They are watched throughout a walk, since any repair might hide them. */
import { isAlive } from '../../../src/corosync/nodes';
import { repairsOf } from '../../../src/faults/standing';
import { propertyDefaults } from '../../../src/pacemaker/cib/build-defaults';
import { nodeStateOf } from '../../../src/pacemaker/cib/status';
import { hasPacemaker } from '../../../src/pacemaker/peers';
import { releaseOf } from '../../../src/pacemaker/release/profile';
import { runScheduler } from '../../../src/pacemaker/scheduler';
import type { GraphAction } from '../../../src/pacemaker/scheduler/graph/transition';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import type { Element } from '../../../src/world/xml';
import { withoutComments } from '../../../src/xml/parse';
import { elementsNamed } from './inventory';
import { Violation } from './violation';

interface Rule {
  readonly name: string;
  /** How many seconds a suspect state may last. */
  readonly patience: number;
  /** Identifies a suspect state, or is falsy. The time starts again when the value changes. */
  readonly suspect: (machine: Machine, world: World) => unknown;
  /** Describes the state once it has lasted too long, or returns nothing if it is right after all. */
  readonly problem: (machine: Machine, world: World) => string | undefined;
}

const running = (world: World) => Object.values(world.machines).filter(({ power }) => power === 'running');
const isCalm = (world: World) => repairsOf(world).length === 0;

/** A failed monitor's record outlasts its cancellation, so every transition cancels it again (see the recording failed-monitor-in-maintenance). */
function isRepeatedCancellation(cib: Element, { operation, operationKey, node }: GraphAction): boolean {
  const state = nodeStateOf(cib, node ?? '');
  if (operation !== 'cancel' || !state) return false;
  const records = elementsNamed(state, 'lrm_rsc_op').filter(
    ({ attributes }) => attributes.operation_key === operationKey,
  );
  return records.length > 0 && records.every(({ attributes }) => attributes.id?.endsWith('_last_failure_0'));
}

/** The actions that a new transition would begin with. */
function firstActions(dc: Machine, world: World): string[] {
  if (!hasPacemaker(dc) || !dc.pacemaker.cib) return [];
  const cib = withoutComments(dc.pacemaker.cib);
  const { transition } = runScheduler(cib, world.epoch + world.now, {
    isDaemon: true,
    release: releaseOf(world),
    defaults: propertyDefaults(world, dc),
  });

  const done = new Set<number>();
  for (;;) {
    const ready = transition.synapses
      .filter(({ inputs }) => inputs.every(({ id }) => done.has(id)))
      .flatMap(({ actions }) => actions.filter(({ id }) => !done.has(id)));
    const noOps = ready.filter((action) => action.kind === 'pseudo_event' || isRepeatedCancellation(cib, action));
    if (noOps.length === 0) return ready.map(({ operationKey, node }) => `${operationKey} on ${node}`);
    for (const { id } of noOps) done.add(id);
  }
}

/** A real DC also stays idle after it has given up fencing, or has fenced a node in maintenance (see the recording fenced-in-maintenance). */
function waitsForRecheck({ pacemaker }: Machine): boolean {
  if (!pacemaker?.cib) return false;
  const { fencingFailures, joined } = pacemaker.controller;
  const absent = elementsNamed(pacemaker.cib, 'node').filter(
    ({ attributes }) => !joined.includes(attributes.uname ?? ''),
  );
  return (
    Object.values(fencingFailures).some((count) => count > 0) ||
    absent.flatMap((node) => elementsNamed(node, 'nvpair')).some(({ attributes }) => attributes.name === 'maintenance')
  );
}

const RULES: readonly Rule[] = [
  {
    name: 'an idle DC has nothing to do',
    patience: 10,
    suspect: ({ pacemaker }) => pacemaker?.controller.state === 'S_IDLE' && pacemaker.cib,
    problem: (dc, world) => (waitsForRecheck(dc) ? undefined : firstActions(dc, world).join(', ')),
  },
  {
    name: 'elections, joins and calculations end',
    patience: 90,
    suspect: ({ pacemaker, corosync }, world) =>
      corosync &&
      pacemaker?.phase === 'running' &&
      !['S_IDLE', 'S_NOT_DC', 'S_TRANSITION_ENGINE'].includes(pacemaker.controller.state) &&
      isCalm(world) &&
      pacemaker.controller,
    problem: ({ pacemaker }) => `the controller stays in ${pacemaker?.controller.state}`,
  },
  {
    name: 'memberships merge',
    patience: 90,
    suspect({ corosync }, world) {
      // A machine that is shutting down stays a member until its resources have stopped.
      const peers = Object.values(world.machines).filter(
        (each) => isAlive(each) && each.corosync.settings.clusterName === corosync?.settings.clusterName,
      );
      return corosync && corosync.quorum.members.length !== peers.length && isCalm(world) && corosync.quorum;
    },
    problem: ({ corosync }) => `the members are ${corosync?.quorum.members.join(' ')}`,
  },
  {
    name: 'votes return',
    patience: 75,
    suspect: ({ qdevice, corosync }, world) =>
      qdevice &&
      !corosync?.quorum.device?.votesCast &&
      running(world).every((each) => !each.corosync || each.qdevice) &&
      isCalm(world) &&
      running(world).find(({ qnetd }) => qnetd)?.qnetd?.pid,
    problem: ({ qdevice }) => `corosync-qdevice is ${qdevice?.link.state}, but casts no vote`,
  },
  {
    name: 'sessions return',
    patience: 90,
    suspect: ({ iscsi }, world) =>
      iscsi?.sessions.some(({ state }) => state !== 'LOGGED_IN') &&
      running(world).some(({ lio }) => lio) &&
      isCalm(world) &&
      iscsi.daemon?.pid,
    problem: ({ iscsi }) => `the iSCSI sessions are ${iscsi?.sessions.map(({ state }) => state).join(', ')}`,
  },
];

export class ProgressChecker {
  #suspects = new Map<string, { readonly state: unknown; due: number }>();

  /** Throws a Violation. */
  check(world: World): void {
    const earlier = this.#suspects;
    this.#suspects = new Map();

    for (const machine of running(world)) {
      for (const { name, patience, suspect, problem } of RULES) {
        const state = suspect(machine, world);
        if (!state) continue;

        const key = `${machine.name}: ${name}`;
        const known = earlier.get(key);
        const entry = known?.state === state ? known : { state, due: world.now + patience * 1000 };
        this.#suspects.set(key, entry);
        if (world.now < entry.due) continue;

        const text = problem(machine, world);
        if (text) throw new Violation(name, `${machine.name}: ${text}`);
        entry.due = Number.POSITIVE_INFINITY;
      }
    }
  }
}
