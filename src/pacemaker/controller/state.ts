import { record } from '../../kernel/history';
import type { HistoryKind, HistoryMap } from '../../world/history';
import type { ControllerState, ControllerStateName } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';

/** State transitions that the controller logs below notice level, and that therefore do not appear in the journal. */
const SILENT: readonly string[] = [
  'S_PENDING S_ELECTION',
  'S_INTEGRATION S_FINALIZE_JOIN',
  'S_FINALIZE_JOIN S_POLICY_ENGINE',
  'S_POLICY_ENGINE S_TRANSITION_ENGINE',
  'S_TRANSITION_ENGINE S_POLICY_ENGINE',
  'S_TRANSITION_ENGINE S_INTEGRATION',
  'S_RELEASE_DC S_PENDING',
];

export function newController(): ControllerState {
  return {
    state: 'S_STARTING',
    dc: null,
    work: 0,
    quorate: false,
    members: {},
    peers: [],
    joined: [],
    expected: [],
    stopping: false,
    transition: null,
    nextTransition: 0,
    abortReason: null,
    fencingFailures: {},
    uuid: '',
  };
}

/** Changes the controller's state and logs the transition. */
export function setState(world: World, machine: PacemakerMachine, next: ControllerStateName): void {
  const { controller } = machine.pacemaker;
  const present = controller.state;
  if (present === next) return;
  controller.state = next;
  if (!SILENT.includes(`${present} ${next}`))
    logMessage(world, machine, 'controld', 'notice', `State transition ${present} -> ${next}`);
}

/** Records a controller event in the timeline. */
export function recordEvent<K extends HistoryKind>(
  world: World,
  machine: PacemakerMachine,
  kind: K,
  facts: HistoryMap[K],
): void {
  record(world, kind, machine.name, facts);
}

/** Whether all of a node's daemons have just started, so that it has no state to report. */
export function isFreshlyStarted({ pacemaker: { controller } }: PacemakerMachine): boolean {
  return !controller.respawned && controller.expected?.length === 0;
}
