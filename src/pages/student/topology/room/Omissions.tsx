import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import type { Omitted } from '../layout/layout';
import { DETAIL } from './detail';
import { Fitted, HiddenCount } from './Fitted';
import { roomMessages } from './messages';

/** A picture of cables is believed, so it names what it leaves out. */
export function Omissions({ box, networks, clients, controllers }: Omitted) {
  const t = useMessages(roomMessages);
  const { layout } = useDrawing();
  const cables = layout.switches.length === 0 && networks.length > 0 ? [t.cables] : networks.map(t.network);
  const things = [...cables, ...controllers, ...(clients > 0 ? [t.clients(clients)] : [])];

  return (
    <div className="omissions" style={box}>
      <Fitted size={box}>
        {t.notDrawn}
        {things.map((thing) => (
          <span key={thing} data-detail={DETAIL.aside} data-counted={thing}>
            {thing}
          </span>
        ))}
        <HiddenCount />
      </Fitted>
    </div>
  );
}
