// The faults that may strike next, and their repairs.
import { type Facts, full, NODES } from '../../../test/conformance/walks/outcome';
import { type Choice, type History, isCloned, type Resource, type Situation } from './situation';

const DAEMONS = ['corosync', 'pacemaker-controld', 'pacemaker-execd', 'pacemaker-attrd', 'pacemaker-based'];

const choice = (weight: number, kind: string, node?: string, cmd?: string): Choice => ({
  weight,
  step: { kind, node, cmd },
});

export function repairs({ isRough, isPartitioned }: History, views: Record<string, Facts>): Choice[] {
  const factor = isRough ? 3 : 1;
  const off = NODES.filter((node) => views[node]?.power === 'off');
  const stopped = NODES.filter((node) => views[node]?.cluster === 'stopped');
  return [
    choice(isPartitioned ? 25 * factor : 0, 'heal'),
    ...off.map((node) => choice(25 * factor, 'power on', node)),
    ...stopped.map((node) => choice(20 * factor, 'start', node, 'pcs cluster start')),
  ];
}

export function faults(situation: Situation): Choice[] {
  const { history, resource, victim, runsOn, faultFactor } = situation;
  const nodeLoss = (history.isRough ? 15 : 5) * faultFactor;
  const choices = [
    choice(nodeLoss, 'power loss', victim),
    choice(history.isPartitioned ? 0 : nodeLoss, 'partition', victim),
    choice(2 * faultFactor, 'stop', victim, 'pcs cluster stop'),
  ];
  if (runsOn) {
    choices.push(choice(11, 'failure', runsOn, breakCommand(resource)));
    choices.push(choice(3, 'failure', runsOn, `crm_resource --fail -r ${resource.id} -N ${full(runsOn)}`));
  }
  return history.isRough ? [...choices, ...roughFaults(situation)] : choices;
}

function breakCommand({ id, kind, address }: Resource): string {
  if (kind === 'address') return `ip addr del ${address}/24 dev eth1`;
  return kind === 'promotable' ? `rm /run/Stateful-${id}.state` : `rm /run/resource-agents/Dummy-${id}.state`;
}

function roughFaults({ dice, terminal, resource, victim, runsOn, faultFactor }: Situation): Choice[] {
  const startByHand = `crm_resource --force-start -r ${resource.id} && crm_resource --refresh -r ${resource.id}`;
  const action = resource.kind === 'promotable' ? dice.pick(['demote', 'promote']) : 'stop';
  return [
    choice(16 * faultFactor, 'daemon', victim, `kill -9 $(pidof ${dice.pick(DAEMONS)})`),
    choice(victim === terminal ? 0 : 8 * faultFactor, 'fence', terminal, `pcs stonith fence ${full(victim)}`),
    choice(isCloned(resource) ? 0 : 16, 'by hand', victim, startByHand),
    choice(runsOn ? 12 : 0, 'failure', runsOn, `crm_resource --force-${action} -r ${resource.id} --force`),
  ];
}
