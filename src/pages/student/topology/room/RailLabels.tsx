import { entryOf } from '../../../../kernel/records';
import { useMessages } from '../../../messages';
import { cutsOn } from '../cuts';
import { useDrawing } from '../drawing';
import { controllingPdu } from '../fence-controllers';
import { Glyph } from '../Glyph';
import { topologyMessages } from '../messages';
import { roomMessages } from './messages';

/** The name at the head of each network and source of power. Where it isn't drawn, a screen reader still gets it. */
export function RailLabels() {
  const t = useMessages(roomMessages);
  const { view, layout } = useDrawing();
  // A PDU that is drawn as the base would otherwise appear to be two.
  const isBase = layout.base && controllingPdu(view);

  return layout.rails.map(({ key, network, pdu, label }) => (
    <p key={key} className={label ? 'rail-label' : 'spoken'} style={label}>
      {network === undefined ? (
        <span>{pdu && !isBase ? `PDU ${pdu}` : t.power}</span>
      ) : (
        <NetworkName network={network} />
      )}
    </p>
  ));
}

function NetworkName({ network }: { network: string }) {
  const t = useMessages(roomMessages);
  const { networkInactive } = useMessages(topologyMessages).topology;
  const { view } = useDrawing();
  const cuts = cutsOn(view, network).map(([side, others]) => t.drops(network, side.join(', '), others.join(', ')));
  const trouble = entryOf(view.networks, network)?.active ? cuts.join(' ') : networkInactive;

  return (
    <>
      {trouble && (
        <span className="network-cut" role="img" aria-label={trouble} title={trouble}>
          <Glyph name="cross" />
        </span>
      )}
      <span title={t.switchOf(network)}>{network}</span>
    </>
  );
}
