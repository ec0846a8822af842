import type { MachineState, MachineView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import { isInSplitBrain } from '../../shared/state/health';
import { StateMark } from '../../shared/ui/StateMark';
import type { Column } from './arrange';
import { CardBody, type CardProps } from './CardBody';
import { Control } from './Control';
import { classes, NARROW, useDrawing } from './drawing';
import { fenceText } from './fence-text';
import { Glyph } from './Glyph';
import { mechanismMessages } from './mechanism/messages';
import { strayShotAt } from './mechanism/shot-phase';
import { topologyMessages } from './messages';
import { CardPlugs } from './Plugs';

/** From this column width on, the address fits beside the state. */
const WIDE = 180;

/** The machine's own address on a network other than the management one, if it has such a network. */
function addressOf({ nics }: MachineView): string {
  const withAddress = nics.filter(({ addresses }) => addresses.some((address) => !address.startsWith('fe80')));
  const nic = withAddress.find(({ network }) => network !== 'default') ?? withAddress[0];
  return nic?.addresses.find((address) => !address.startsWith('fe80'))?.replace(/\/\d+$/, '') ?? '';
}

function stateOf({ machine, remote }: Column): MachineState {
  if (!remote || remote.state === 'offline') return machine.state;
  return remote.state === 'unclean' || machine.power === 'running' ? remote.state : machine.state;
}

/** A machine with the resources that are active on it. */
export function MachineCard({ column, room, cutOff }: CardProps) {
  const core = useMessages();
  const t = useMessages(topologyMessages);
  const { view, column: width, hasCardPlugs, selectedMachine } = useDrawing();
  const { machine, partition, site } = column;
  const { name, cluster, fence } = machine;
  const state = stateOf(column);
  const outside = site !== '' ? t.topology.offline : machine.serving?.find((role) => role === 'keepalived');
  const stateText = (state === 'running' && outside) || core.state[state];
  const isDc = cluster !== null && cluster.dc === cluster.nodeName;
  const fenced = fence && fenceText(fence, t);
  return (
    <div
      className={classes(
        'card',
        `state-${state}`,
        ((fence && !fence.hasMissed) || strayShotAt(view, name)) && 'is-fenced',
        machine.power === 'off' && 'is-dark',
        !partition && 'is-outside',
        partition && !partition.belief.quorate && 'is-blocked',
        partition && isInSplitBrain(view, partition) && 'is-split',
        name === selectedMachine && 'is-selected',
        width < NARROW && 'is-narrow',
      )}
      data-machine={name}
      data-state={state}
    >
      <MachineHead machine={machine} state={state} label={[stateText, isDc && 'DC', fenced?.who]} />
      <p className="card-state">
        <span>
          {stateText}
          {state === 'unclean' && machine.power !== 'running' && ` · ${core.state[machine.power]}`}
        </span>
        {isDc && (
          <abbr className="card-dc" title={t.topology.dc}>
            DC
          </abbr>
        )}
        {(width >= WIDE || site === '') && <span className="card-address">{addressOf(machine)}</span>}
      </p>
      <CardBody column={column} room={room} cutOff={cutOff} />
      {hasCardPlugs && <CardPlugs machine={machine} />}
    </div>
  );
}

/** A machine's state mark, name and power button. */
function MachineHead(props: {
  machine: MachineView;
  state: MachineState;
  label: readonly (string | false | undefined)[];
}) {
  const { machine, state, label } = props;
  const { name } = machine;
  const core = useMessages();
  const { select, openTerminal, powerMenu } = useDrawing().actions;
  const text = `${name}: ${label.filter(Boolean).join(', ')}`;
  return (
    <div className="card-head">
      <Control
        className="card-face"
        aria-label={text}
        title={text}
        onClick={select && (() => select(name))}
        onDoubleClick={() => openTerminal?.(name)}
      >
        <StateMark state={state} />
        <span className="card-name">{name}</span>
      </Control>
      {powerMenu && (
        <button
          type="button"
          className="card-power"
          aria-label={core.power.label(name)}
          title={core.power.label(name)}
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect();
            powerMenu(name, { x: left, y: bottom + 2 });
          }}
        >
          <Glyph name="power" />
        </button>
      )}
    </div>
  );
}

/** A machine in one line, for those that are not cluster nodes. */
export function SmallCard({ machine, note }: { machine: MachineView; note?: string }) {
  const { name, state } = machine;
  const stateText = useMessages().state[state];
  const t = useMessages(mechanismMessages);
  const stray = strayShotAt(useDrawing().view, name);
  return (
    <div className={classes(`card is-small state-${state}`, stray && 'is-hit')} data-machine={name} data-state={state}>
      <MachineHead machine={machine} state={state} label={[note, stateText]} />
      {note && <span className="card-note">{note}</span>}
      {state !== 'running' && <span className="card-state">{stateText}</span>}
      {stray && <span className="card-fence">{t.stray(stray.by, stray.target)}</span>}
    </div>
  );
}
