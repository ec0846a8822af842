import { expect, test } from 'vitest';
import { distinctName } from './distinct-name';
import { textWidth } from './width';

test.for([
  [['database-server-1', 'database-server-2'], /^….*[12]$/],
  [['east-database-server', 'west-database-server'], /^(east|west).*…$/],
  [['company-east-database', 'company-west-database'], /^…(east|west)…$/],
  [['companyeastdatabase', 'companywestdatabase'], /^….+…$/],
  [['회계부-데이터베이스-가', '회계부-데이터베이스-나'], /^….*[가나]$/],
] as const)('%s are told apart in a narrow place', ([names, form]) => {
  const briefs = names.map((name) => distinctName(name, names, 70, 14));

  expect(briefs[0]).not.toBe(briefs[1]);
  for (const brief of briefs) {
    expect(brief).toMatch(form);
    expect(textWidth(brief, 14)).toBeLessThanOrEqual(70);
  }
});

test('a name that fits is left whole, even if it begins another', () => {
  expect(distinctName('node1', ['node1', 'node10'], 70, 14)).toBe('node1');
});
