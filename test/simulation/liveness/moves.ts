/** Draws the faults and the administration of a walk. */
import type { Fault, PowerAction } from '../../../src/faults/fault';
import type { Dice } from '../../conformance/random-clusters/dice';
import type { Command, Step } from '../driver';
import type { Member } from './inventory';

interface Action {
  readonly step: Step;
  /** Takes back a change of the configuration. It runs when the cluster is up again. */
  readonly undo?: Command;
}

export interface Move extends Action {
  /** Seconds until the next move. */
  readonly pause: number;
}

type Draw = (dice: Dice, member: Member, other: Member) => Action;

const COMMAND_LIMIT = 60;
/** Short pauses land in the middle of a recovery, and long ones let timeouts expire. */
const PAUSES = [0, 0.3, 1, 2, 2, 4, 8, 15, 30, 60];
const SUBDAEMONS = ['based', 'controld', 'execd', 'fenced', 'attrd', 'schedulerd'];

const fault = (fault: Fault): Action => ({ step: { fault } });

export const commandOn = ({ machine }: Member, cmd: string): Command => ({ node: machine, cmd, limit: COMMAND_LIMIT });

const typed = (member: Member, cmd: string, undo?: string): Action => ({
  step: commandOn(member, cmd),
  ...(undo && { undo: commandOn(member, undo) }),
});

/** Makes a change, or takes it back. */
const toggled = (dice: Dice, member: Member, change: string, undo: string): Action =>
  dice.chance(60) ? typed(member, change, undo) : typed(member, undo);

const power =
  (...actions: PowerAction[]): Draw =>
  (dice, { machine }) =>
    fault({ kind: 'power', machine, action: dice.pick(actions) });

const ON_ANY_MACHINE: readonly Draw[] = [
  power('off', 'reset', 'crash'),
  power('reboot', 'shutdown'),
  power('freeze'),
  (dice, { machine, nics }) => fault({ kind: 'cable', machine, nic: dice.pick(nics).name, plugged: false }),
  (dice, { machine, nics }) => fault({ kind: 'split', network: dice.pick(nics).network, island: [machine] }),
  (dice, { machine }, other) =>
    fault({ kind: 'link', from: machine, to: other.machine, oneWay: dice.chance(30), cut: true }),
  (dice, member) => {
    const verb = dice.pick(['restart', 'stop', 'kill -s KILL']);
    return typed(member, `systemctl ${verb} ${dice.pick(member.units) ?? 'sshd'}`);
  },
  (dice, { machine, units }) => fault({ kind: 'process', machine, name: dice.pick(units) ?? 'sshd', action: 'stop' }),
];

const ON_A_NODE: readonly Draw[] = [
  (dice, { machine }) => fault({ kind: 'fence', machine, state: dice.pick(['fails', 'fails', 'hangs'] as const) }),
  (dice, { machine }) =>
    fault({ kind: 'process', machine, name: `pacemaker-${dice.pick(SUBDAEMONS)}`, action: 'kill' }),
  (dice, { machine, primitives }) =>
    fault({ kind: 'process', machine, resource: dice.pick(primitives), action: 'kill' }),
  (_, { machine }) => fault({ kind: 'disk', machine, action: 'slow' }),
  (dice, member) =>
    typed(member, `pcs cluster ${dice.pick(['stop', 'stop --force', 'stop --all', 'reload corosync'])}`),
  (dice, member) => typed(member, `pcs resource ${dice.pick(['cleanup', 'refresh'])}`),
  (dice, member) => typed(member, `crm_resource --fail -r ${dice.pick(member.primitives)} -N ${member.node}`),
  (_, member, other) => typed(member, `pcs stonith fence ${other.node ?? member.node}`),
  (dice, member) => {
    const mode = dice.pick(['standby', 'standby', 'maintenance']);
    return toggled(dice, member, `pcs node ${mode}`, `pcs node un${mode}`);
  },
  (dice, member) =>
    toggled(dice, member, 'pcs property set maintenance-mode=true', 'pcs property set maintenance-mode=false'),
  (dice, member) => {
    const id = dice.pick(member.resources);
    const setRole = `crm_resource -r ${id} --meta -p target-role -v Stopped`;
    return toggled(dice, member, setRole, `crm_resource -r ${id} --meta -d target-role`);
  },
  (dice, member) => {
    const id = dice.pick(member.resources);
    return toggled(dice, member, `crm_resource --ban -r ${id} -N ${member.node}`, `crm_resource --clear -r ${id}`);
  },
];

/** Without these, most of a walk would happen to a dead cluster. */
function relief(dice: Dice, member: Member): Move {
  if (dice.chance(50)) return { ...fault({ kind: 'heal' }), pause: dice.pick([2, 30, 100]) };
  const start = typed(member, `systemctl start ${member.units.join(' ') || 'sshd'}`);
  return { ...(dice.chance(50) ? start : fault({ kind: 'power', machine: member.machine, action: 'on' })), pause: 30 };
}

/** Fencing gives a troubled node a fresh start. Where it fails, the node's daemons have to find their own way back. */
function withFailingFence(move: Move): Move[] {
  const trouble = 'fault' in move.step ? move.step.fault : undefined;
  if (!trouble || !('machine' in trouble) || !trouble.machine) return [move];
  if (trouble.kind === 'fence' || (trouble.kind === 'power' && trouble.action === 'on')) return [move];
  return [{ ...fault({ kind: 'fence', machine: trouble.machine, state: 'fails' }), pause: 0 }, move];
}

/**
 * Each walk uses only a few kinds of move (swarm testing). With all kinds at once, rare combinations would hardly occur,
 * and a reboot would soon wipe out whatever got stuck.
 */
export function drawMoves(dice: Dice, members: readonly Member[], count: number): Move[] {
  const nodes = members.filter(({ node }) => node);
  const kinds = dice.shuffled([...ON_ANY_MACHINE, ...(nodes.length > 0 ? ON_A_NODE : [])]).slice(0, dice.between(2, 7));

  const moves = Array.from({ length: count }, () => {
    if (dice.chance(35)) return relief(dice, dice.pick(members));
    const draw = dice.pick(kinds);
    const member = dice.pick(ON_A_NODE.includes(draw) ? nodes : members);
    const other = dice.pick(members.filter((each) => each !== member));
    return { ...draw(dice, member, other), pause: dice.pick(PAUSES) };
  });
  return dice.chance(40) ? moves.flatMap(withFailingFence).slice(0, count) : moves;
}
