import { AREAS } from '../../../src/drills/areas';
import { BASES } from '../../../src/drills/bases';
import { ABILITIES } from '../../../src/drills/cause';
import { siteOf } from '../../../src/drills/site';
import { TOPIC_IDS } from '../../../src/drills/topics';
import { code, codes, page, table } from '../markdown';

export const drillPartsPage = (): string =>
  page('Parts of drills', [
    "The names that [a cause's file](../instructors/drills.md#writing-a-cause) can use.",
    '## Bases',
    table(
      ['base', 'cluster'],
      Object.entries(BASES).map(([id, { summary }]) => [code(id), summary.en]),
    ),
    '## Topics',
    codes(TOPIC_IDS),
    '## Abilities',
    codes(ABILITIES),
    '## Areas',
    table(
      ['area', 'hint'],
      Object.entries(AREAS).map(([id, { reasoning }]) => [code(id), reasoning.en]),
    ),
    '## Placeholders',
    table(
      ['placeholder', 'value for seed 1 on `san`'],
      [...siteOf(1, BASES.san).values].map(([name, value]) => [code(`{{${name}}}`), code(value)]),
    ),
  ]);
