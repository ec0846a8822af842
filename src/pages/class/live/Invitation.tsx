import { JOINING_CLOSED } from '../../../classroom/gradebook/entries';
import { useMessages } from '../../messages';
import { storedEntry, storeEntries } from '../gradebook/entry-store';
import { useRecords } from '../gradebook/records';
import { accessMessages } from './access-messages';
import { monitorMessages } from './messages';
import { NewLinks } from './NewLinks';
import { PrintInvitations } from './PrintInvitations';
import { QrCode } from './QrCode';
import { useStudentLink } from './use-student-link';

/** The students' link, large enough for a projector, and the ways to limit who joins. */
export function Invitation({ links, onPrint }: { links: readonly string[]; onPrint?: () => void }) {
  const { invitation } = useMessages(monitorMessages);
  const words = useMessages(accessMessages);
  const { link, addressChoice } = useStudentLink(links);
  const isClosed = useRecords(() => Boolean(storedEntry(JOINING_CLOSED)?.value));

  return (
    <div className="invitation">
      <QrCode link={link} />
      <p>{isClosed ? words.closed : invitation}</p>
      <code>{link}</code>
      {addressChoice}
      <div className="class-buttons">
        <PrintInvitations onPrint={onPrint} />
        <button
          type="button"
          className="button"
          onClick={() => storeEntries([[JOINING_CLOSED, isClosed ? '' : 'yes']])}
        >
          {isClosed ? words.reopen : words.close}
        </button>
        <NewLinks />
      </div>
    </div>
  );
}
