import { ROSTER } from '../../../classroom/gradebook/entries';
import { groupedCode, type PersonalInvitation } from '../../../classroom/live/protocol';
import { useMessages } from '../../messages';
import { storedEntry } from '../gradebook/entry-store';
import { useRecords } from '../gradebook/records';
import { showPrintout } from '../print/Printout';
import { accessMessages } from './access-messages';
import { attempt } from './actions';
import { server, useConnection } from './connection';
import styles from './invitations.module.css';
import { QrCode } from './QrCode';
import { useStudentLink } from './use-student-link';

/** Shows a slip for each line of the roster, ready to print. */
export function PrintInvitations({ onPrint }: { onPrint?: () => void }) {
  const words = useMessages(accessMessages);
  const roster = useRecords(() => storedEntry(ROSTER));
  if (!roster?.value)
    return (
      <a className="button" href="#gradebook">
        {words.needsRoster}
      </a>
    );

  async function show(): Promise<void> {
    onPrint?.();
    const invitations = await server.invitations();
    showPrintout(<Slips invitations={invitations} links={useConnection.getState().view?.links ?? []} />);
  }

  return (
    <button type="button" className="button" disabled={!roster.isOnServer} onClick={() => attempt(show())}>
      {words.print}
    </button>
  );
}

function Slips({ invitations, links }: { invitations: readonly PersonalInvitation[]; links: readonly string[] }) {
  const words = useMessages(accessMessages);
  const { link, addressChoice } = useStudentLink(links);

  return (
    <div className="paper">
      <div className={styles.address}>{addressChoice}</div>
      {invitations.map(({ name, studentId, code }) => {
        const personalLink = new URL(`#join=${groupedCode({ code })}`, link).href;
        return (
          <section key={code} className={styles.slip} aria-label={name}>
            <QrCode link={personalLink} />
            <h2>
              {name} <small>{studentId}</small>
            </h2>
            <code>{personalLink}</code>
            <p>{words.slip}</p>
          </section>
        );
      })}
    </div>
  );
}
