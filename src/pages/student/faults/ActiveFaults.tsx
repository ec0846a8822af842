import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useOwnView } from '../../shared/state/own-view';
import { activeFaultText } from './fault-text';
import { faultMessages } from './messages';
import './faults.css';

/** The active faults, each with a button that clears it. */
export function ActiveFaults({ title }: { title: string }) {
  const t = useMessages(faultMessages);
  const repairs = useOwnView((view) => view.repairs);
  const links = useOwnView((view) => view.faults);
  if (repairs.length === 0) return null;
  return (
    <section className="fault-active" aria-label={title}>
      <div className="fault-head">
        <h3>{title}</h3>
        <button type="button" className="button" onClick={() => act.fault({ kind: 'heal' })}>
          {t.clearAll}
        </button>
      </div>
      <ul className="fault-list">
        {repairs.map((repair) => (
          <li key={JSON.stringify(repair)}>
            <span>{activeFaultText(repair, links, t)}</span>
            <button type="button" className="quiet-button" onClick={() => act.fault(repair)}>
              {t.repair}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Shown beside a failed exam, which they may have spoilt. */
export function FaultsBesideExam() {
  return <ActiveFaults title={useMessages(faultMessages).beforeRetest} />;
}
