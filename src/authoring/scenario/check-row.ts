/** Runs a check of the author's own on both clusters. */
import { votersOf } from '../../analysis/stress/faults';
import { asTranslated } from '../../text/translated';
import { passes } from '../chooser/observer';
import { checksum } from '../explicit/checksum';
import { MESSAGES, OUTCOMES } from './messages';
import type { Demand, Outcome, OwnCheck, Row } from './model';
import { type Subject, siftedAtRest } from './subject';

function machinesFor({ on }: OwnCheck, { repaired, services: [service] }: Subject): readonly string[] {
  if (on === 'nodes') return votersOf(repaired);
  if (on === 'service') return service ? [`runs(${service.selector})`] : [];
  return [on.machine];
}

/** A row's choice is stored by its id, which therefore stays the same when another check is removed. */
const idOf = (check: OwnCheck) => `check-${checksum(check)}`;

const outcomeOf = (isGood: boolean): Outcome => ({ isGood, text: isGood ? OUTCOMES.succeeds : OUTCOMES.fails });

export async function checkRow(check: OwnCheck, subject: Subject): Promise<Row> {
  const id = idOf(check);
  const text = asTranslated(check.text);
  const checks = machinesFor(check, subject).map((machine) => ({
    probe: { machine, run: check.command },
    otherwise: MESSAGES.notSo,
  }));

  const after = (await siftedAtRest([{ text, demanded: 'always', checks }], subject)).length > 0;
  const before = checks.length > 0 && (await passes(checks, subject.starts.broken));
  const demand: Demand = { id, text, isDefault: true, differs: !before, test: { kind: 'goal', checks, settles: true } };

  return {
    id,
    group: after ? (before ? 'kept' : 'differs') : 'fails',
    picture: 'command',
    name: text,
    broken: outcomeOf(before),
    repaired: outcomeOf(after),
    demands: after ? [demand] : [],
    check,
  };
}
