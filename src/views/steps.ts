import type { ActiveSynapse, ActiveTransition } from '../world/pacemaker';
import type { World } from '../world/world';
import { machineNamed } from './fence-view';
import type { Operation, StepView } from './mechanism-view';

export const isOperation = (name: string): name is Operation => /^(start|stop|promote|demote)$/.test(name);

const stepIn = ({ actions }: ActiveSynapse) =>
  actions.find(({ kind, operation }) => kind === 'rsc_op' && isOperation(operation));

/** The resource actions that a transition has yet to finish, in the order that their dependencies impose. */
export function stepsOf(world: World, { synapses, aborted }: ActiveTransition): StepView[] {
  const byAction = new Map(synapses.flatMap((synapse) => synapse.actions.map(({ id }) => [id, synapse] as const)));
  const orders = new Map<ActiveSynapse, number>();
  const orderOf = (synapse: ActiveSynapse | undefined): number => {
    if (!synapse) return 0;
    if (!orders.has(synapse)) {
      // Ordering constraints can form a cycle.
      orders.set(synapse, 0);
      const before = Math.max(0, ...synapse.inputs.map((id) => orderOf(byAction.get(id))));
      orders.set(synapse, before + (stepIn(synapse) ? 1 : 0));
    }
    return orders.get(synapse) ?? 0;
  };
  const steps = synapses.flatMap((synapse): StepView[] => {
    const { operation = '', primitive, node } = stepIn(synapse) ?? {};
    const isRunning = synapse.state === 'fired';
    const isDue = isRunning || (synapse.state === 'waiting' && !aborted);
    if (!isDue || !isOperation(operation) || !primitive || !node || primitive.class === 'stonith') return [];
    const machine = machineNamed(world, node);
    return [{ operation, resource: primitive.id, machine, order: orderOf(synapse), isRunning }];
  });
  return steps.sort((a, b) => a.order - b.order);
}
