import type { RouterView } from '../../../../views/role-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { DETAIL } from '../room/detail';
import { balancerMessages } from './balancer-messages';
import './services.css';

export default function Routers({ routers }: { routers: readonly RouterView[] }) {
  return routers.map((router) => <Router key={router.address} router={router} />);
}

/** Its state, its priority as a bar beside its rivals', and whether what it tracks passes. */
function Router({ router: { machine, address, state, priority, tracks } }: { router: RouterView }) {
  const t = useMessages(balancerMessages);
  const rivals = useDrawing().view.roles.routers.filter((each) => each.address === address);
  const highest = Math.max(...rivals.map((each) => each.priority));
  const failed = tracks.find(({ hasFailed }) => hasFailed);
  const checks = tracks.map(({ name, hasFailed }) => t.track(name, hasFailed));
  const label = [`${t.router(address, state, priority)}.`, ...checks].join(' ');

  return (
    <p
      className="router"
      role="img"
      aria-label={label}
      title={label}
      data-router={machine}
      data-state={state}
      data-detail={DETAIL.trouble}
    >
      <b>{state}</b>
      {state !== 'FAULT' && (
        <span className="router-priority">
          <span style={{ width: `${(100 * priority) / highest}%` }}>{priority}</span>
        </span>
      )}
      {tracks.length > 0 && (
        <span className="router-track" data-failed={failed ? '' : undefined}>
          <Glyph name={failed ? 'cross' : 'check'} />
          {failed?.name}
        </span>
      )}
    </p>
  );
}
