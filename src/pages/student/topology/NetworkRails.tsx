import type { PublicView } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import type { Row } from './arrange';
import { Control } from './Control';
import { useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { isNetworkHidden } from './links';
import { topologyMessages } from './messages';
import { Rail } from './Rail';

export const PLUG_GLYPHS = { up: 'check', down: 'dash', unplugged: 'cross' } as const;

/** The networks that the machines of a row have a cable for. */
export const networksOf = (view: PublicView, { columns }: Row) =>
  Object.values(isNetworkHidden(view) ? {} : view.networks).filter(({ name }) =>
    columns.some(({ machine }) => machine.nics.some(({ network }) => network === name)),
  );

/** One rail per network, with a plug for each network interface. */
export function NetworkRails({ row }: { row: Row }) {
  const t = useMessages(topologyMessages).topology;
  const { view, actions } = useDrawing();
  const toggle = actions.toggleCable;
  return networksOf(view, row).map(({ name: network, active }) => (
    <Rail key={network} row={row} name={network} className={active ? 'is-network' : 'is-network is-inactive'}>
      {({ machine }) =>
        machine.nics
          .filter((nic) => nic.network === network && !nic.kind)
          .map((nic) => {
            const state = !nic.plugged ? 'unplugged' : nic.up && machine.power === 'running' ? 'up' : 'down';
            const facts = [nic.name, ...nic.addresses, !nic.plugged && t.unplugged].filter(Boolean).join(' ');
            const label = `${toggle ? (nic.plugged ? t.cut : t.plug)(machine.name, network) : machine.name} (${facts})`;
            return (
              <Control
                key={nic.name}
                className={`plug plug-${state}`}
                aria-label={label}
                title={label}
                onClick={toggle && (() => toggle(machine.name, nic))}
              >
                <Glyph name={PLUG_GLYPHS[state]} />
              </Control>
            );
          })
      }
    </Rail>
  ));
}
