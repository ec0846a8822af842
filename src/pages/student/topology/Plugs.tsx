import { entryOf } from '../../../kernel/records';
import type { MachineView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import { Control } from './Control';
import { useDrawing } from './drawing';
import { Glyph } from './Glyph';
import { isNetworkHidden } from './links';
import { topologyMessages } from './messages';

export const PLUG_GLYPHS = { up: 'check', down: 'dash', unplugged: 'cross' } as const;

/** A machine's cables to one network. */
export function Plugs({ machine, network }: { machine: MachineView; network: string }) {
  const t = useMessages(topologyMessages).topology;
  const { view, actions } = useDrawing();
  const toggle = actions.toggleCable;
  const isActive = entryOf(view.networks, network)?.active;
  return machine.nics
    .filter((nic) => nic.network === network && !nic.kind)
    .map((nic) => {
      const state = !nic.plugged || !isActive ? 'unplugged' : nic.up && machine.power === 'running' ? 'up' : 'down';
      const facts = [nic.name, ...nic.addresses, !nic.plugged && t.unplugged, !isActive && t.networkInactive]
        .filter(Boolean)
        .join(' ');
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
    });
}

/** All of a machine's cables, for the foot of its card. */
export function CardPlugs({ machine }: { machine: MachineView }) {
  const { view } = useDrawing();
  if (isNetworkHidden(view)) return null;
  return (
    <div className="card-plugs">
      {[...new Set(machine.nics.flatMap(({ network }) => network ?? []))].map((network) => (
        <p key={network}>
          <Plugs machine={machine} network={network} />
          <small>{network}</small>
        </p>
      ))}
    </div>
  );
}
