import type { PublicView } from '../../../engine/view';
import type { Row } from './arrange';
import { useDrawing } from './drawing';
import { isNetworkHidden } from './links';
import { Plugs } from './Plugs';
import { Rail } from './Rail';

/** The networks that the machines of a row have a cable for. */
export const networksOf = (view: PublicView, { columns }: Row) =>
  Object.values(isNetworkHidden(view) ? {} : view.networks).filter(({ name }) =>
    columns.some(({ machine }) => machine.nics.some(({ network }) => network === name)),
  );

/** One rail per network, with a plug for each network interface. */
export function NetworkRails({ row }: { row: Row }) {
  const { view } = useDrawing();
  return networksOf(view, row).map(({ name: network, active }) => (
    <Rail key={network} row={row} name={network} className={active ? 'is-network' : 'is-network is-inactive'}>
      {({ machine }) => <Plugs machine={machine} network={network} />}
    </Rail>
  ));
}
