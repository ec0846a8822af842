import { useEffect, useState } from 'react';
import { useMessages } from '../../../messages';
import { serverFor } from './membership';
import { liveMessages } from './messages';

/** Says whose invitation this is, because a shared computer's address bar offers the last student's link. */
export function InvitationOwner({ code }: { code: string }) {
  const words = useMessages(liveMessages);
  const [owner, setOwner] = useState<{ code: string; name: string }>();

  useEffect(() => {
    serverFor({ code })
      .ownerName()
      .then((name) => setOwner({ code, name }))
      // Joining meets the same problem, and shows it.
      .catch(() => {});
  }, [code]);

  return <p aria-live="polite">{owner?.code === code && <b>{words.invitationOf(owner.name)}</b>}</p>;
}
