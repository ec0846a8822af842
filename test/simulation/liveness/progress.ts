/** States that daemons must leave by themselves. They are watched throughout a walk, since any repair might hide them. */
import { isAlive } from '../../../src/corosync/nodes';
import { repairsOf } from '../../../src/faults/standing';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';
import { overdueActions } from './idle-dc';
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

const RULES: readonly Rule[] = [
  {
    name: 'an idle DC has nothing to do',
    patience: 10,
    suspect: ({ pacemaker }) => pacemaker?.controller.state === 'S_IDLE' && pacemaker.cib,
    problem: (dc, world) => overdueActions(dc, world).join(', '),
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
