/** Chooses a trial's picture from what the trial does. */

import type { FaultKind } from '../../analysis/stress/scenarios';
import type { Fault, PowerAction, PresetName } from '../../faults/fault';
import type { DisasterKind } from '../../lab/format/disaster-kinds';
import type { Trial } from '../../lab/format/model';
import type { ActionFile } from '../../lab/format/schema';
import { faultOf } from '../../lab/grading/actions';
import type { DerivedKind } from '../../lab/grading/promises/derived-kind';
import type { FaultPicture } from './tile-view';

export const PICTURE_OF_KIND: Readonly<Record<DerivedKind | FaultKind, FaultPicture>> = {
  'power-off': 'power',
  'unsent-write': 'power',
  reboot: 'reboot',
  restart: 'restart',
  'cold-restart': 'restart',
  freeze: 'freeze',
  'second-fault': 'freeze',
  panic: 'panic',
  standby: 'standby',
  move: 'move',
  handover: 'move',
  'slow-start': 'move',
  kill: 'kill',
  corosync: 'corosync',
  link: 'link',
  replication: 'link',
  split: 'split',
  isolate: 'isolate',
  uplink: 'cable',
  repair: 'repair',
  'storage-path': 'disk-path',
  'storage-server': 'disk',
  'quorum-device': 'quorum-device',
  fallback: 'fence',
  pairs: 'timing',
  'rule-time': 'timing',
  dependency: 'review',
};

export const PICTURE_OF_DISASTER: Readonly<Record<DisasterKind, FaultPicture>> = {
  kill: 'kill',
  hang: 'hang',
  'kill-database': 'kill',
  'power-off': 'power',
  freeze: 'freeze',
  uplink: 'cable',
  switch: 'link',
  bmc: 'bmc',
  pdu: 'powers',
  disk: 'disk',
  replication: 'timing',
  blackout: 'powers',
};

const POWER: Readonly<Record<PowerAction, FaultPicture | undefined>> = {
  off: 'power',
  shutdown: 'power',
  reset: 'reboot',
  reboot: 'reboot',
  crash: 'panic',
  freeze: 'freeze',
  pause: 'freeze',
  on: undefined,
  thaw: undefined,
};

const PRESETS: Readonly<Record<PresetName, FaultPicture>> = {
  isolate: 'isolate',
  halves: 'split',
  'fence-race': 'split',
  'one-way': 'bad-link',
  flapping: 'bad-link',
  'slow-disk': 'disk',
  random: 'command',
};

/** Only the first command of a line counts. What a longer script does is anybody's guess. */
const COMMANDS: readonly (readonly [RegExp, FaultPicture])[] = [
  [/^(pcs|crm) node standby\b/, 'standby'],
  [/^(pcs|crm) resource move\b/, 'move'],
  [/^(pkill|killall) -(SIG)?STOP\b/, 'hang'],
  [/^(pkill|killall) -(9|(SIG)?KILL)\b/, 'kill'],
  [/^virsh destroy\b/, 'power'],
  [/^(systemctl )?reboot\b/, 'reboot'],
];

/** Undefined for one that repairs something. */
function pictureOfFault(fault: Fault): FaultPicture | undefined {
  switch (fault.kind) {
    case 'power':
      return POWER[fault.action];
    case 'cable':
      return fault.plugged ? undefined : 'cable';
    case 'cord':
      // The machine may well run on its other cord.
      return fault.plugged ? undefined : 'command';
    case 'link':
      if (fault.cut) return fault.to === undefined ? 'isolate' : 'link';
      return fault.loss || fault.delay || fault.flap ? 'bad-link' : undefined;
    case 'split':
      return 'split';
    case 'process':
      if (fault.action === 'kill') return fault.name === 'corosync' ? 'corosync' : 'kill';
      return fault.action === 'stop' ? 'hang' : undefined;
    case 'disk':
      return fault.action === 'fill' || fault.action === 'slow' ? 'disk' : undefined;
    case 'fence':
      return fault.state === 'works' ? undefined : 'bmc';
    case 'load':
      return 'command';
    case 'preset':
      return PRESETS[fault.preset];
    case 'heal':
      return undefined;
  }
}

const faultsIn = (actions: readonly ActionFile[]): Fault[] =>
  actions.flatMap((action) => ('wait' in action || 'run' in action ? [] : faultOf(action)));

function pictureOfFaults(faults: readonly Fault[]): FaultPicture | undefined {
  const last = faults.at(-1);
  if (!last) return undefined;
  if (last.kind === 'heal') return 'repair';

  const pictures = faults.flatMap((fault) => pictureOfFault(fault) ?? []);
  if (pictures.length === 0) return last.kind === 'power' && last.action === 'on' ? 'power-on' : 'repair';
  if (pictures.includes('bmc')) return 'bmc';

  const switchedOff = faults.flatMap((fault) =>
    fault.kind === 'power' && fault.action === 'off' ? fault.machine : [],
  );
  return new Set(switchedOff).size > 1 ? 'powers' : pictures.at(-1);
}

function pictureOfCommands(actions: readonly ActionFile[]): FaultPicture | undefined {
  const commands = actions.flatMap((action) => ('run' in action ? action.run.command.trim() : []));
  if (commands.length === 0) return undefined;

  const known = commands.flatMap((command) => COMMANDS.find(([pattern]) => pattern.test(command))?.[1] ?? []);
  return known.at(-1) ?? 'command';
}

/** Some checks cause a fault themselves, in a further copy. */
function pictureOfChecks({ expect }: Trial): FaultPicture | undefined {
  const pictures = expect.flatMap(({ check: { behaviour, probe } }): FaultPicture | [] => {
    if (behaviour?.fenceable) return 'fence';
    if (behaviour?.withstands) return 'timing';

    const [kind, ...others] = behaviour?.survives ?? [];
    if (kind && others.length === 0) return PICTURE_OF_KIND[kind];
    return probe || behaviour?.survives || behaviour?.takesOver ? 'command' : [];
  });

  return pictures[0];
}

/** The clients of the trial's own copy don't see what such a check does. */
export const hasUnseenFaults = (trial: Trial): boolean => pictureOfChecks(trial) !== undefined;

/** Whether the trial ends its own power cut. In a restart, or where a machine was off before, switching on is the fault. */
export function restoresPower({ actions }: Trial): boolean {
  const switches = faultsIn(actions).flatMap((fault) => (fault.kind === 'power' ? fault : []));
  const isOffBefore = (machine: string, at: number) =>
    switches.slice(0, at).some((earlier) => earlier.machine === machine && POWER[earlier.action] === 'power');

  return switches.some(({ machine, action }, at) => action === 'on' && isOffBefore(machine, at));
}

/** Of any trial but a promise, whose faults are derived. */
export function pictureOfTrial(trial: Trial): FaultPicture {
  const { actions, disaster } = trial;
  const [kind] = disaster?.under ?? [];
  if (kind) return PICTURE_OF_DISASTER[kind];

  return pictureOfFaults(faultsIn(actions)) ?? pictureOfCommands(actions) ?? pictureOfChecks(trial) ?? 'review';
}
