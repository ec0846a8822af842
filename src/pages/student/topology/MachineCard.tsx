import type { MachineState, MachineView } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { isInSplitBrain } from '../../shared/state/health';
import { StateMark } from '../../shared/ui/StateMark';
import type { Column } from './arrange';
import { Control } from './Control';
import { chipsOn } from './chips';
import { classes, NARROW, useDrawing } from './drawing';
import { fenceText } from './fence-text';
import { Glyph } from './Glyph';
import { topologyMessages } from './messages';
import { ResourceChip } from './ResourceChip';

/** More names than this are replaced by their count. */
const NAMES_MAX = 3;
/** From this column width on, the address fits beside the state. */
const WIDE = 180;
const FENCE_NOTE_HEIGHT = 62;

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

interface CardProps {
  readonly column: Column;
  /** The height reserved for resources. */
  readonly room: number;
  /** The machines that it is cut off from, where no drawn link says so. */
  readonly cutOff: readonly string[];
}

/** A machine with the resources that are active on it. */
export function MachineCard({ column, room, cutOff }: CardProps) {
  const core = useMessages();
  const t = useMessages(topologyMessages);
  const { view, actions, column: width, selectedMachine, selectedResource } = useDrawing();
  const { machine, remote, partition, site } = column;
  const { name, cluster, fence } = machine;
  const state = stateOf(column);
  const { chips, hidden } = chipsOn(view, name, {
    column: width,
    room: room - (fence ? FENCE_NOTE_HEIGHT : 0),
    selected: selectedResource,
  });
  const departed = Object.values(view.resources).filter(({ movedFrom }) => movedFrom === name);
  const stateText = state === 'running' && site !== '' ? t.topology.offline : core.state[state];
  const isDc = cluster !== null && cluster.dc === cluster.nodeName;
  const fenced = fence && fenceText(fence, t);
  return (
    <div
      className={classes(
        'card',
        `state-${state}`,
        fence && 'is-fenced',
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
        <span>{stateText}</span>
        {isDc && (
          <abbr className="card-dc" title={t.topology.dc}>
            DC
          </abbr>
        )}
        {(width >= WIDE || site === '') && <span className="card-address">{addressOf(machine)}</span>}
      </p>
      <div className="card-body" style={{ minHeight: room }}>
        {remote && <p className="card-remote">{t.topology.remote(remote.kind, remote.host)}</p>}
        {fenced && (
          <p className="card-fence">
            <strong>
              <Glyph name="bolt" /> {fenced.who}
            </strong>{' '}
            {fenced.why}
          </p>
        )}
        {chips.map((chip) => (
          <ResourceChip key={chip.key} chip={chip} />
        ))}
        {hidden > 0 && (
          <Control className="chip-more" onClick={actions.select && (() => actions.select?.(name))}>
            {t.resource.more(hidden)}
          </Control>
        )}
        {departed.slice(0, NAMES_MAX - 1).map(({ id, places }) => (
          <p className="chip-ghost" key={id}>
            {t.resource.moved(id.replace(/@.*/, ''), places[0]?.machine ?? '')}
          </p>
        ))}
        {cutOff.length > 0 && (
          <p className="card-cut" title={cutOff.join(', ')}>
            {t.topology.cutOff(cutOff.length > NAMES_MAX ? t.topology.machines(cutOff.length) : cutOff.join(', '))}
          </p>
        )}
      </div>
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
  return (
    <div className={`card is-small state-${state}`} data-machine={name} data-state={state}>
      <MachineHead machine={machine} state={state} label={[note, stateText]} />
      {note && <span className="card-note">{note}</span>}
      {state !== 'running' && <span className="card-state">{stateText}</span>}
    </div>
  );
}
