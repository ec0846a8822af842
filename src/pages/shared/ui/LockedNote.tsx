import { useMessages } from '../../messages';

/** Stands in for a panel's content that the lab locks. */
export function LockedNote() {
  return <p className="empty locked-note">{useMessages().app.locked}</p>;
}
