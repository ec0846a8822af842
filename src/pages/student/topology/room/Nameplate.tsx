import { type MouseEvent, useRef } from 'react';
import type { MachineState, MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { StateMark } from '../../../shared/ui/StateMark';
import { Control } from '../Control';
import { useDrawing } from '../drawing';
import { fenceText } from '../fence-text';
import { machineLabel } from '../labels';
import type { Unit } from '../layout/arrangement';
import { topologyMessages } from '../messages';
import { serviceMessages } from '../services/messages';
import { RouterStates } from '../services/ServerRoles';
import { serverText } from '../services/service-text';
import { DETAIL } from './detail';
import { roomMessages } from './messages';

const DOUBLE_CLICK_MS = 250;

/** The machine's own address on a network other than the management one, if it has such a network. */
function addressOf({ nics }: MachineView): string {
  const withAddress = nics.filter(({ addresses }) => addresses.some((address) => !address.startsWith('fe80')));
  const nic = withAddress.find(({ network }) => network !== 'default') ?? withAddress[0];
  return nic?.addresses.find((address) => !address.startsWith('fe80'))?.replace(/\/\d+$/, '') ?? '';
}

export function stateOf(machine: MachineView, { remote }: Unit): MachineState {
  if (!remote || remote.state === 'offline') return machine.state;
  return remote.state === 'unclean' || machine.power === 'running' ? remote.state : machine.state;
}

export interface ServerProps {
  readonly unit: Unit;
  readonly machine: MachineView;
}

/** What a machine is for, unless it is an ordinary node. */
function usePurpose({ unit, machine }: ServerProps): string {
  const t = useMessages(topologyMessages).topology;
  const { state } = useMessages();
  const services = useMessages(serviceMessages);
  const { view, scene, layout } = useDrawing();
  const isDrill = useSession((session) => session.view.lab?.isDrill ?? session.view.lab?.hasTasks);

  if (unit.remote) return t.remote(unit.remote.kind, unit.remote.host);
  if (unit.kind === 'node' && !unit.site && view.sites.length > 0) return state.running;
  if (unit.kind === 'node') return machine.serving?.find((role) => role === 'keepalived') ?? '';
  if (unit.kind !== 'spare') return serverText(view, scene.isDetailed ? machine : { ...machine, leases: [] }, services);
  // A drill has one machine besides its cluster and storage, from which its ticket tests the service.
  return isDrill && layout.units.filter(({ kind }) => kind === 'spare').length === 1 ? t.clientMachine : state.running;
}

/** A machine's name, state and purpose. */
export function Nameplate({ unit, machine }: ServerProps) {
  const core = useMessages();
  const t = useMessages(topologyMessages);
  const { corosyncOnly } = useMessages(roomMessages);
  const { view, scene, actions, fencePaths } = useDrawing();
  const { openTerminal } = actions;
  const isLit = fencePaths?.some((node) => node.machine === machine.name) ?? true;
  const select = isLit ? actions.select : undefined;
  const purpose = usePurpose({ unit, machine });
  const { name, cluster, fence, power } = machine;

  // A selection rearranges the room, so it waits to see whether a second click follows.
  const pending = useRef<number>(undefined);
  const onClick = ({ detail: clicks }: MouseEvent) => {
    clearTimeout(pending.current);
    if (clicks === 0 || !openTerminal) select?.(name);
    else if (clicks === 1) pending.current = window.setTimeout(() => select?.(name), DOUBLE_CLICK_MS);
    else openTerminal(name);
  };

  const state = stateOf(machine, unit);
  const isOffline = state === 'running' && unit.site;
  // A figure about votes stops Pacemaker to show that the vote is Corosync's.
  const isOnlyVoting = scene.focus === 'majority' && state === 'joining' && cluster?.pacemaker === false;
  const stateText = isOffline ? t.topology.offline : isOnlyVoting ? corosyncOnly : core.state[state];
  const isOrdinary = state === 'member' || (state === 'running' && !isOffline);
  // A dark or frozen machine needs no word for it.
  const isDrawn =
    !scene.isDetailed &&
    (!scene.hasServices || scene.focus === 'watchdog' || ['off', 'paused', 'crashed'].includes(state));
  const isDc = cluster !== null && cluster.dc === cluster.nodeName;
  const label = `${name}: ${[purpose !== stateText && purpose, stateText, isDc && 'DC', fence && fenceText(fence, t).who].filter(Boolean).join(', ')}`;
  return (
    <div className="card-head">
      <Control className="card-face" aria-label={label} title={label} onClick={select && onClick}>
        <StateMark state={isOnlyVoting && !scene.hasServices ? 'member' : state} />
        <span className="card-name">{machineLabel(view, scene, unit)}</span>
      </Control>
      {scene.hasServices && <RouterStates machine={name} />}
      {isDc && scene.isDetailed && (
        <abbr className="card-dc" title={t.topology.dc} data-detail={DETAIL.resourceState}>
          DC
        </abbr>
      )}
      {!isOrdinary && !isDrawn && (
        <span className="card-state" data-detail={scene.isDetailed ? DETAIL.state : DETAIL.role}>
          {stateText}
          {scene.isDetailed && state === 'unclean' && power !== 'running' && ` · ${core.state[power]}`}
        </span>
      )}
      {purpose &&
        !scene.focus &&
        (!scene.hasStacks || scene.hasServices) &&
        (scene.isDetailed || (purpose !== core.state.running && !machine.serving?.includes('keepalived'))) && (
          <span className="card-note" data-detail={DETAIL.step}>
            {purpose}
          </span>
        )}
      {scene.isDetailed && isOrdinary && !purpose && (
        <span className="card-address" data-detail={DETAIL.address}>
          {addressOf(machine)}
        </span>
      )}
    </div>
  );
}
