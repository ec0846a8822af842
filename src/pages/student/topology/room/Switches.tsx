import { entryOf } from '../../../../kernel/records';
import { useMessages } from '../../../messages';
import { cutsOn, type NetworkCut } from '../cuts';
import { classes, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import type { Box } from '../layout/geometry';
import { topologyMessages } from '../messages';
import { cableStyle, portState } from './cable-look';
import { DETAIL } from './detail';
import { Fitted, HiddenCount } from './Fitted';
import { roomMessages } from './messages';

const PORTS_MIN = 8;
/** A longer list of names, in characters, is replaced by their count. */
const SIDE_LENGTH_MAX = 14;

/** A switch for each network, with a light for each cable, or with the machines that it keeps apart. */
export function Switches() {
  const t = useMessages(roomMessages);
  const { networkInactive } = useMessages(topologyMessages).topology;
  const drawing = useDrawing();
  const { view, layout } = drawing;

  return layout.switches.map(({ network, box }) => {
    const isActive = entryOf(view.networks, network)?.active;
    const states = layout.units.flatMap(({ machine, ports }) =>
      ports.flatMap((port) => (machine && port.network === network ? portState(view, machine, port) : [])),
    );
    const sockets = Array.from({ length: Math.max(PORTS_MIN, states.length) }, (_, at) => at);
    const cuts = cutsOn(view, network);
    const face =
      cuts.length > 0 ? (
        <Cuts network={network} cuts={cuts} box={box} />
      ) : (
        sockets.map((at) => <i key={at} data-state={states[at]} />)
      );
    return (
      <div
        key={network}
        className={classes('network-switch', !isActive && 'is-inactive')}
        style={{ ...box, ...cableStyle(drawing, network) }}
        title={t.switchOf(network)}
      >
        <b>{network}</b>
        {isActive ? face : networkInactive}
      </div>
    );
  });
}

function Cuts({ network, cuts, box }: { network: string; cuts: readonly NetworkCut[]; box: Box }) {
  const t = useMessages(roomMessages);
  const { machines } = useMessages(topologyMessages).topology;
  const brief = (names: readonly string[]) =>
    names.length > 1 && names.join(', ').length > SIDE_LENGTH_MAX ? machines(names.length) : names.join(', ');

  return (
    <Fitted size={box}>
      {cuts.map(([side, others]) => {
        const label = t.drops(network, side.join(', '), others.join(', '));
        return (
          <span
            key={label}
            className="network-cut"
            role="img"
            aria-label={label}
            title={label}
            data-detail={DETAIL.fault}
            data-counted={label}
          >
            <span data-detail={DETAIL.role}>{brief(side)}</span> <Glyph name="cross" />{' '}
            <span data-detail={DETAIL.aside}>{brief(others)}</span>
          </span>
        );
      })}
      <HiddenCount />
    </Fitted>
  );
}
