import { textWidth } from '../../../../text/width';
import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { Control } from '../Control';
import { classes, useDrawing } from '../drawing';
import { controllingPdu } from '../fence-controllers';
import { Glyph } from '../Glyph';
import { rightOf } from '../layout/geometry';
import type { Unit } from '../layout/layout';
import { isNetworkHidden } from '../links';
import { roomMessages } from './messages';

/** How far the power button reaches into the chassis, in CSS px. */
const BUTTON_WIDTH = 24;
const BUTTON_HEIGHT_MIN = 16;
const LABEL = { fontSize: 12, margin: 18 } as const;

/** The PDUs beside each cabinet. Virtual machines get their power from the hypervisor, which is drawn as one. */
export function PowerStrips() {
  const t = useMessages(roomMessages);
  const { view, layout } = useDrawing();
  const host = Object.values(view.machines).find(({ kind }) => kind === 'hypervisor')?.name ?? '';
  // A PDU that is drawn as the base would otherwise appear to be two.
  const basePdu = layout.base && controllingPdu(view);

  const cabinets = layout.racks.flatMap((rack) => rack.cabinets.map((cabinet) => ({ rack, cabinet })));
  return cabinets.flatMap(({ rack, cabinet }) => {
    const units = layout.units.filter((unit) => unit.rack === rack && unit.box.top >= cabinet.top);
    const length = Math.min(...units.flatMap(({ cords }) => cords.map(({ y }) => y))) - cabinet.top - LABEL.margin;
    const isVirtual =
      host !== '' &&
      !rack.sections[0]?.isApart &&
      !isNetworkHidden(view) &&
      units.some(({ machine }) => machine && !machine.hardware);
    return rack.strips.map(({ pdu, box }) => {
      const source = pdu === null ? isVirtual && host : basePdu;
      const ownNames = pdu === null ? [t.power] : [`PDU ${pdu}`, 'PDU'];
      const names = source ? [t.powerFrom(source), t.power] : ownNames;
      return (
        <p key={`${box.left} ${cabinet.top}`} className="power-strip" style={{ ...box, ...cabinet }} title={names[0]}>
          {names.find((name) => textWidth(name, LABEL.fontSize) <= length)}
        </p>
      );
    });
  });
}

/** A server's power button and its cords. They are one control, which offers to pull each cord or all. */
export function PowerCords({ unit: { box, cords, pitch, rack }, machine }: { unit: Unit; machine: MachineView }) {
  const label = useMessages().power.label(machine.name);
  const { powerMenu } = useDrawing().actions;

  const edge = rightOf(box);
  const outletOf = (pdu: string | null) => {
    const strip = rack.strips.find((each) => each.pdu === pdu)?.box ?? box;
    return strip.left + strip.width / 2;
  };
  const height = Math.max(BUTTON_HEIGHT_MIN, cords.length * pitch);
  const button = {
    left: edge - BUTTON_WIDTH,
    top: (cords.at(-1)?.y ?? 0) + pitch / 2 - height,
    width: BUTTON_WIDTH,
    height,
  };
  return (
    <Control
      className="card-power"
      style={button}
      aria-label={powerMenu && label}
      title={powerMenu && label}
      onClick={
        powerMenu &&
        (({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect();
          powerMenu(machine.name, { x: left, y: bottom + 2 });
        })
      }
    >
      <Glyph name="power" />
      <svg className="wires" viewBox={`${button.left} ${button.top} 1 1`} aria-hidden="true">
        {cords.map(({ pdu, isOutletOn, isPulled, y }) => (
          <Cord key={y} from={edge} to={outletOf(pdu)} y={y} isPulled={isPulled} isOutletOn={isOutletOn} />
        ))}
      </svg>
    </Control>
  );
}

interface CordProps {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly isPulled: boolean;
  readonly isOutletOn: boolean;
}

/** A cord sags from the server to its outlet. Pulled, it hangs from the server with its prongs showing. */
function Cord({ from, to, y, isPulled, isOutletOn }: CordProps) {
  const path = isPulled
    ? `M${from} ${y}q7 0 10 5`
    : `M${from} ${y}C${from + 14} ${y + 9} ${to - 24} ${y + 9} ${to - 6} ${y}`;
  return (
    <g className={classes('cord', isPulled && 'is-pulled', !isOutletOn && 'is-dead')}>
      <rect className="cord-outlet" x={to - 6.5} y={y - 6.5} width={13} height={13} rx={4} />
      <path className="cord-holes" d={`M${to - 2} ${y - 2}v4m4 0v-4`} />
      <path className="cord-line" d={path} />
      <path className="link-target" d={path} />
      <g transform={isPulled ? `translate(${from + 14} ${y + 10}) rotate(52)` : `translate(${to - 1} ${y})`}>
        {isPulled && <path className="cord-prongs" d="M4 -2.2h5M4 2.2h5" />}
        <path className="cord-plug" d="M4 -4.5v9h-6l-5 -3v-3l5 -3z" />
      </g>
    </g>
  );
}
