/** Release 1.4 also demanded what a ticket's words hinted at, and stored that only in the lab's tests. */
import { fieldsOf } from '../lab-yaml';
import type { Comparison, Demand, Row, Scenario } from './model';

/** A clean-up or an exact value that `labYaml` demands stays a default, until the author chooses in its row. */
export function withWrittenDemands(comparison: Comparison, choices: Scenario['choices'], labYaml = ''): Comparison {
  const written = JSON.stringify(fieldsOf(labYaml));
  const isWritten = ({ test }: Demand) =>
    'checks' in test &&
    test.checks.every(({ otherwise: _otherwise, ...check }) => written.includes(JSON.stringify(check).slice(1, -1)));

  const rows = comparison.rows.map((row): Row => {
    const wasHinted = ({ id }: Demand) => id === 'cleaned' || row.demands.some((other) => other.id === `${id}-bound`);
    const kept = (demand: Demand) => (wasHinted(demand) && isWritten(demand) ? { ...demand, isDefault: true } : demand);
    return Object.hasOwn(choices, row.id) ? row : { ...row, demands: row.demands.map(kept) };
  });
  return { ...comparison, rows };
}
