import { useEffect, useRef, useState } from 'react';
import type { FaultRequest } from '../../../engine/protocol';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';

/** What a click in the picture has just cut, and how to take it back. */
export type Cut =
  | {
      readonly kind: 'link';
      readonly network: string;
      readonly from: string;
      readonly to: string;
      readonly oneWay: boolean;
    }
  | { readonly kind: 'cable'; readonly machine: string; readonly nic: string; readonly network: string };

function isOf(cut: Cut, repair: FaultRequest): boolean {
  if (cut.kind === 'link') return repair.kind === 'link' && repair.from === cut.from && repair.to === cut.to;
  return repair.kind === 'cable' && repair.machine === cut.machine && repair.nic === cut.nic;
}

/** Lines are thin and clicked by mistake: says what happened, with the way back beside it. */
export function CutNote({ cut, close }: { cut: Cut; close: () => void }) {
  const words = useMessages();
  const stands = useSession(({ view }) => view.repairs.some((repair) => isOf(cut, repair)));
  const stood = useRef(false);
  useEffect(() => {
    if (stood.current && !stands) close();
    stood.current = stands;
  }, [stands, close]);
  // Even a second without the link can cost the token: mending it is second best, for when something else was done since.
  const [actions] = useState(() => useSession.getState().actions);
  const takeBack = () => {
    const session = useSession.getState();
    if (session.actions === actions && !session.view.past) act.undo();
    else if (cut.kind === 'link') act.fault({ ...cut, cut: false });
    else act.fault({ kind: 'cable', machine: cut.machine, nic: cut.nic, plugged: true });
    close();
  };
  return (
    <span role="status">
      {cut.kind === 'link'
        ? words.picture.linkIsCut(`${cut.from} ${cut.oneWay ? '→' : '–'} ${cut.to}`)
        : words.picture.cableIsOut(cut.machine, cut.network)}{' '}
      <button type="button" className="quiet-button" onClick={takeBack}>
        {words.undo.action}
      </button>
    </span>
  );
}
