/** What the damage changes and the repair leaves as it is. It may be a given of the ticket, such as a new password. */
import { isHeld, selectorIn } from '../../lab/grading/state';
import { type Change, changesFrom } from '../proposals/state-changes';
import { MESSAGES, OUTCOMES } from './messages';
import type { Demand, Row, Scenario } from './model';
import { contextOf } from './services';
import { bySetting, distinct, rowOf, settingChecks } from './setting-checks';
import type { Subject } from './subject';
import { worldOf } from './worlds';

/** Taking away a password is never what a ticket means. Other changes may be undone by default. */
const PROTECTION = /^target .* (userid|password|authentication)$/;

/** Other rows ask for resources and data. */
const COVERED = /^(agent$|file )/;

export async function setUpRow(scenario: Scenario, { starts }: Subject): Promise<Row | undefined> {
  if (scenario.damage.trim() === '') return undefined;

  const healthy = await worldOf(scenario, 'healthy');
  const kept = changesFrom(healthy, contextOf(starts.broken, healthy, scenario.damage)).filter(
    (change) => !COVERED.test(change.key) && isHeld(starts.repaired, change),
  );

  const all = bySetting(kept).map((alike): Demand => {
    const [{ subject, key, value }] = alike as [Change];
    const { text, checks } = settingChecks(alike, healthy);
    const id = `kept ${selectorIn(subject) ?? ''} ${key}`;
    const isDefault = PROTECTION.test(key) && value !== false && value !== '0';
    return { id, text, isDefault, differs: false, test: { kind: 'inspection', checks } };
  });

  return rowOf({ id: 'set-up', name: MESSAGES.setUp, demands: distinct(all) }, OUTCOMES.asSetUp);
}
