/** What the damage changes and the repair leaves as it is. It may be a given of the ticket, such as a new password. */
import { isHeld, selectorIn } from '../../lab/grading/state';
import { type Change, changesFrom } from '../proposals/state-changes';
import { MESSAGES, OUTCOMES } from './messages';
import type { Demand, Row, Scenario } from './model';
import { contextOf } from './services';
import { bySetting, distinct, settingChecks } from './setting-checks';
import type { Subject } from './subject';
import { worldOf } from './worlds';

/** Taking away a password is never what a ticket means. Other changes may be undone by default. */
const PROTECTION = /^target .* (userid|password|authentication)$/;

/** Other rows ask for resources and data. */
const COVERED = /^(agent$|file )/;

const SETTINGS_MAX = 12;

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

  const demands = distinct(all).filter(({ isDefault }, at) => isDefault || at < SETTINGS_MAX);
  if (demands.length === 0) return undefined;

  const outcome = { isGood: true, text: OUTCOMES.asSetUp };
  return {
    id: 'set-up',
    group: 'kept',
    picture: 'review',
    name: MESSAGES.setUp,
    broken: outcome,
    repaired: outcome,
    demands,
  };
}
