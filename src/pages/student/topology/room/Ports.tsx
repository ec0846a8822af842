import type { CSSProperties } from 'react';
import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { Control } from '../Control';
import { classes, useDrawing } from '../drawing';
import { socketPoint } from '../layout/cable-routes';
import { type Port, portLabel, type Socket } from '../layout/ports';
import { topologyMessages } from '../messages';
import { cableStyle, isDim, portState } from './cable-look';
import { roomMessages } from './messages';
import type { ServerProps } from './Nameplate';

const TARGET = 28;
/** With this much room between them, the sockets have their names beside them. */
const LABELLED_FROM = { row: 40, column: 15 } as const;

/** A server's network ports with their plugs. */
export function Ports({ unit, machine }: ServerProps) {
  const room = useMessages(roomMessages);
  const drawing = useDrawing();
  const { scene, layout } = drawing;

  const breadth = Math.min(TARGET, unit.pitch);
  const styleOf = (socket: Socket) => {
    const [x, y] = socketPoint(layout, unit, socket);
    const box = layout.isRow
      ? { left: x - breadth / 2, top: y, width: breadth, height: TARGET }
      : { left: x, top: y - breadth / 2, width: TARGET, height: breadth };
    return { ...cableStyle(drawing, socket.rail), ...box };
  };

  const isLabelled = scene.hasLabels && unit.pitch >= LABELLED_FROM[layout.isRow ? 'row' : 'column'];
  const isBmcOn = machine.hardware?.bmc?.hasPower;
  const bmcLabel = isBmcOn ? room.bmcOf(machine.name) : `${machine.name}: ${room.fault.bmc}`;
  return (
    <>
      {unit.ports.map((port) => (
        <Plug
          key={port.nic.name}
          machine={machine}
          port={port}
          style={styleOf(port)}
          isLabelled={isLabelled}
          isVertical={layout.isRow}
        />
      ))}
      {unit.bmc && (
        <Control
          className={classes('plug is-bmc', layout.isRow && 'is-vertical', isBmcOn ? 'plug-up' : 'plug-down')}
          style={styleOf(unit.bmc)}
          aria-label={bmcLabel}
          title={bmcLabel}
        >
          {isLabelled && <small>BMC</small>}
        </Control>
      )}
    </>
  );
}

interface PlugProps {
  readonly machine: MachineView;
  readonly port: Pick<Port, 'nic' | 'network'>;
  readonly style: CSSProperties;
  readonly isLabelled: boolean;
  /** It is on its machine's lower or upper edge, instead of the right one. */
  readonly isVertical: boolean;
  /** It is on its machine's upper edge. */
  readonly isUpward?: boolean;
}

/** A click pulls the cable, or plugs it in again. */
export function Plug({ machine, port, style, isLabelled, isVertical, isUpward }: PlugProps) {
  const t = useMessages(topologyMessages).topology;
  const drawing = useDrawing();
  const { nic, network } = port;

  const toggle = isDim(drawing) ? undefined : drawing.actions.toggleCable;
  const facts = [nic.name, ...nic.addresses, !nic.plugged && t.unplugged].filter(Boolean).join(' ');
  const label = `${toggle ? (nic.plugged ? t.cut : t.plug)(machine.name, network) : machine.name} (${facts})`;
  return (
    <Control
      className={classes(
        `plug plug-${portState(drawing.view, machine, port)}`,
        isVertical && 'is-vertical',
        isUpward && 'is-upward',
      )}
      style={style}
      aria-label={label}
      title={label}
      onClick={toggle && (() => toggle(machine.name, nic))}
    >
      {isLabelled && <small>{portLabel(nic)}</small>}
    </Control>
  );
}
