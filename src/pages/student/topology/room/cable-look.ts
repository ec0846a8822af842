import type { CSSProperties } from 'react';
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { MachineView } from '../../../../views/cluster-view';
import type { Drawing } from '../drawing';
import type { Port } from '../layout/ports';

const COLOURS = 5;

/** Networks recede where fencing is the subject. */
export const isDim = ({ subject }: Drawing): boolean => subject === 'fencing';

/** The colour of a network or, without one, of power. A lone network needs none of its own. */
export function cableStyle(drawing: Drawing, network: string | undefined): CSSProperties {
  if (network === undefined) return { '--cable': 'var(--cord)' } as CSSProperties;
  if (drawing.scene.networks.size < 2 || isDim(drawing)) return {};

  return {
    '--cable': `var(--cable-${Object.keys(drawing.view.networks).indexOf(network) % COLOURS})`,
  } as CSSProperties;
}

export function portState(
  view: PublicView,
  { power }: MachineView,
  { nic, network }: Pick<Port, 'nic' | 'network'>,
): 'up' | 'down' | 'unplugged' {
  if (!nic.plugged) return 'unplugged';
  return nic.up && power === 'running' && entryOf(view.networks, network)?.active ? 'up' : 'down';
}
