import { expect, test } from 'vitest';
import { BASE_IDS } from '../../../src/drills/bases';
import { builtInCauses } from '../../../src/drills/library';
import { expectCured, expectNamed, findingsIn, healthy, isLossOfDrbdBase } from './planted';

/** Each fails several scenarios, breaks several rules, or leaves an offline node or a fail count behind. */
const WITH_SEVERAL_TRACES = [
  'opt-in-cluster',
  'blocked-port',
  'fence-network-down',
  'fence-password',
  'fence-wrong-plug',
  'manual-login',
];

test.each(builtInCauses().map(({ id }) => id))(
  'the stress test names %s, and its cures pass what had failed and a sample of the rest',
  async (id) => {
    const findings = await expectNamed(id);
    if (WITH_SEVERAL_TRACES.includes(id)) expect(findings.map(({ key }) => key)).toHaveLength(1);
    await expectCured(id, findings);
  },
);

test.each(BASE_IDS.filter((base) => base !== 'drbd'))(
  'the stress test finds nothing in the healthy base %s',
  async (base) => {
    expect((await findingsIn(await healthy(base))).map(({ finding }) => finding.text.en)).toEqual([]);
  },
);

test('the stress test finds only the missing fencing policy in the healthy base drbd', async () => {
  const findings = await findingsIn(await healthy('drbd'));
  expect(findings.map(isLossOfDrbdBase)).toEqual([true]);
  expect(findings[0]?.cause?.text.en).toContain('fencing policy');
});
