import { REVIEW } from '../../../analysis/stress/review-row';
import type { ScenarioResult } from '../../../analysis/stress/run';
import type { Scenario, StressFault } from '../../../analysis/stress/scenarios';
import { isSequel } from '../../../analysis/stress/sequel';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { stressMessages } from './messages';
import { rangeText } from './range-text';

const MARKS = { waiting: '·', passed: '✓', failed: '✗', 'single-point': '!', skipped: '–', unjudged: '?' };

interface Props {
  readonly scenarios: readonly Scenario[];
  readonly results: ReadonlyMap<string, ScenarioResult>;
  readonly selected: string | null;
  readonly select: (id: string) => void;
}

function rowOf({ id, faults }: Scenario) {
  const [first, second] = faults;
  if (!first) return id === REVIEW ? id : 'baseline';
  if (isSequel({ faults })) return 'sequels';
  return second && first.kind !== 'rule-time' ? 'pairs' : first.kind;
}

/** What tells a fault from the others of its kind. */
function subjectOf(fault: StressFault, t: (typeof stressMessages)['en']): string {
  switch (fault.kind) {
    case 'split':
      return fault.sides[0].join(', ');
    case 'kill':
      return fault.resource;
    case 'second-fault':
      return t.during[fault.during];
    case 'uplink':
      return `${fault.machine} (${fault.nic})`;
    case 'link':
      return `${fault.machine} (${fault.network ?? fault.peers.join(', ')})`;
    case 'move':
    case 'handover':
    case 'slow-start':
      return `${fault.service} → ${fault.machine}`;
    case 'storage-path':
      return `${fault.machine} (${fault.network})`;
    case 'rule-time':
      return new Date(fault.at * 1000).toISOString().slice(0, 16).replace('T', ' ');
    case 'repair':
    case 'cold-restart':
    case 'dependency':
      return '';
    default:
      return fault.machine;
  }
}

/** A row for each kind of fault, and a cell for each scenario with its verdict and its longest outage. */
export function Matrix({ scenarios, results, selected, select }: Props) {
  const t = useMessages(stressMessages);
  const language = useSettings((settings) => settings.language);
  const cell = ({ id, faults }: Scenario) => {
    const result = results.get(id);
    const verdict = result?.verdict ?? 'waiting';
    const outages = result?.outages ?? [];
    const [longest] = outages.toSorted((a, b) => b.worstMs - a.worstMs);
    const outage = longest && outages.every(({ recovered }) => recovered) ? rangeText(longest, language) : '';
    // The steps of a sequel are of different kinds, so each is named.
    const stepOf = (fault: StressFault) =>
      isSequel({ faults }) ? `${t.rows[fault.kind]} ${subjectOf(fault, t)}`.trim() : subjectOf(fault, t);
    const subject = faults.map(stepOf).join(' + ') || (result?.rules ? t.rules(result.rules.length) : t.all);
    // The name begins with the visible text, so that voice control finds the cell.
    const told = [subject, outage, result?.title[language], t.verdicts[verdict]];

    return (
      <button
        key={id}
        type="button"
        className={`stress-cell is-${verdict}`}
        data-scenario={id}
        aria-label={told.filter(Boolean).join(', ')}
        aria-pressed={id === selected}
        disabled={!result}
        onClick={() => select(id)}
      >
        <b>{MARKS[verdict]}</b> {subject} {outage && <small>· {outage}</small>}
      </button>
    );
  };
  return (
    <table className="stress-matrix">
      <tbody>
        {[...new Set(scenarios.map(rowOf))].map((row) => (
          <tr key={row}>
            <th scope="row">{t.rows[row]}</th>
            <td>{scenarios.filter((scenario) => rowOf(scenario) === row).map(cell)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
