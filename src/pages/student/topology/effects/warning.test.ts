import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../../../../engine/view';
import { asTranslated } from '../../../../text/translated';
import type { CommandView } from '../../../../views/command-view';
import type { RefusalView } from '../../../../views/refusal-view';
import { warnsOfCommand } from './warning';

const WARNING = { place: asTranslated('node4'), text: asTranslated('not in effect yet'), isWarning: true } as const;
const REPAIR: CommandView = {
  id: 1,
  machine: 'node4',
  line: 'firewall-cmd --permanent --add-port=3260/tcp',
  hasChanged: true,
  effects: [],
  omitted: 0,
  meantFor: [],
};

test.each<[string, boolean, Partial<CommandView>]>([
  ['a repair that is not in effect', true, { effects: [WARNING] }],
  ['a repair on the wrong machine', true, { machine: 'node1', meantFor: ['node4'] }],
  ['an ordinary change', false, {}],
  ['an attempt that changed nothing', false, { hasChanged: false, effects: [WARNING] }],
])('beside a refusal, %s gets a warning: %s', (_, isWarned, part) => {
  const refusals = [{ id: 'firewall', isTyped: true } as RefusalView];

  expect(warnsOfCommand({ ...EMPTY_VIEW, refusals, lastCommand: { ...REPAIR, ...part } })).toBe(isWarned);
});
