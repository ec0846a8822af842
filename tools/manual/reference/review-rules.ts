import { CIB_RULES } from '../../../src/analysis/review/cib';
import { NODE_RULES, SAN_RULES } from '../../../src/analysis/review/machines';
import type { Advice } from '../../../src/analysis/review/rule';
import { code, page, table } from '../markdown';

const tableOf = (rules: Readonly<Record<string, Advice>>) =>
  table(
    ['rule', 'reason', 'cure', 'source'],
    Object.entries(rules).map(([id, { reason, cure, source }]) => [code(id), reason.en, cure.en, source]),
  );

export const reviewRulesPage = (): string =>
  page('Review rules', [
    'The rules of the [configuration review](../engineers/stress.md#the-configuration-review).',
    'A reason says what can go wrong, which need not happen in every cluster, and a cure is the usual one. Many rules skip disabled resources, and some skip those that only watch, such as `ping`. The rules about operations skip fence devices, except for `no-monitor`.',
    '## Rules for a CIB',
    tableOf(CIB_RULES),
    '## Rules for the nodes',
    tableOf(NODE_RULES),
    '## Rules for iSCSI',
    tableOf(SAN_RULES),
  ]);
