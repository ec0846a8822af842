import type { Focus } from '../course/focus';
import type { World } from '../world/world';
import type { MachineView } from './cluster-view';
import type { FocusView } from './focus-view';
import { lossPoliciesOf } from './loss-policies';

const pausesOf = ({ machines, history }: World): FocusView['pauses'] =>
  Object.values(machines).flatMap(({ name, power }) => {
    const pause = history.findLast(({ kind, machine }) => kind === 'power.paused' && machine === name);
    return power === 'paused' && pause ? { machine: name, since: pause.time } : [];
  });

const hasLastManStanding = ({ machines }: World): boolean =>
  Object.values(machines).some(({ corosync }) => corosync?.settings.quorum.lastManStanding);

/** Reads what a figure with this focus needs besides the ordinary view. */
export function focusViewOf(world: World, machines: Readonly<Record<string, MachineView>>, focus: Focus): FocusView {
  switch (focus) {
    case 'majority':
      return { ...lossPoliciesOf(world, machines), hasLastManStanding: hasLastManStanding(world) };
    case 'ticket':
      return lossPoliciesOf(world, machines);
    case 'token':
      return { pauses: pausesOf(world) };
    default:
      return {};
  }
}
