import type { MergedLab } from '../../../engine/portfolio/merge';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { backupMessages } from '../backup/messages';
import { portfolioMessages } from './messages';
import { mergeAnyway, type Opening, takeFromFile, useOpening } from './opening';
import { WorkTitle } from './WorkTitle';
import './portfolio.css';

const reveal = (report: HTMLElement | null) => void report?.scrollIntoView({ block: 'center' });
const close = () => useOpening.setState({ opening: null });

/** Says what a file of all work has added, and asks what only the learner can decide. */
export function MergeReport() {
  const { app } = useMessages();
  const t = useMessages(portfolioMessages);
  const { opening } = useOpening();
  if (!opening) return null;
  if (opening.step === 'busy')
    return (
      <div className="work-report" role="status" ref={reveal}>
        <p className="status-wait">
          <span className="spinner" /> {t.opening}
        </p>
      </div>
    );
  return (
    <div className="work-report" role="status">
      {opening.step === 'refused' && <p className="is-bad">{t.defects[opening.defect]}</p>}
      {opening.step === 'other-name' && <p>{t.otherName(opening.name)}</p>}
      {opening.step === 'merged' && <MergedLabs opening={opening} />}
      <div className="work-buttons">
        {opening.step === 'other-name' && (
          <button type="button" className="button primary" onClick={() => void mergeAnyway(opening.bytes)}>
            {t.continueAs(opening.name)}
          </button>
        )}
        {opening.step === 'merged' && (
          <a className="button primary" href="#home">
            {t.next}
          </a>
        )}
        <button type="button" className="button" onClick={close}>
          {app.close}
        </button>
      </div>
    </div>
  );
}

function MergedLabs({ opening }: { opening: Extract<Opening, { step: 'merged' }> }) {
  const t = useMessages(portfolioMessages);
  const backup = useMessages(backupMessages);
  const words = opening.source === 'record' ? t.fromRecord : t;
  const outcomes = { ...t.outcomes, ...words.outcomes };
  const isUnsaved = useSession(({ view }) => view.saving.reason !== null);
  const outcomeOf = (id: string, outcome: MergedLab['outcome'], inFile: MergedLab['inFile']) =>
    outcome === 'restored' && inFile && inFile.id !== id ? t.addedBeside : outcomes[outcome];

  return (
    <>
      <strong>{words.merged}</strong>
      {isUnsaved && <p className="is-warn">{t.unsaved}</p>}
      {opening.labs.map(({ lab, inFile, outcome, practice, endedChallenge }) => (
        <p key={`${lab} ${outcome}`} className={practice || outcome === 'damaged' ? 'is-warn' : undefined}>
          <WorkTitle id={lab} nameInFile={inFile?.name} />:{' '}
          {practice ? `${backup.practice} ${backup.reasons[practice]}` : outcomeOf(lab, outcome, inFile)}{' '}
          {endedChallenge && backup.endedChallenge}
          {outcome === 'conflict' && (
            <>
              <button type="button" className="button" onClick={() => void takeFromFile(opening, lab)}>
                {words.take}
              </button>{' '}
              {t.takeNote}
            </>
          )}
        </p>
      ))}
    </>
  );
}
