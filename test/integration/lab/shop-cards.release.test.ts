import { expect, test } from 'vitest';
import { explain, type Question } from '../../../src/explain/explain';
import { Replay } from '../../../src/explain/work/replay';
import { workOfScript } from '../../../src/explain/work/script-work';
import { scriptOf, shop, start, stepsOf } from './shop-designs';

async function explained(script: string, question: Question) {
  const explanation = await explain(await Replay.of(shop.lab, workOfScript(start, stepsOf(script))), question);
  if (!explanation) throw new Error('nothing fails');
  return explanation;
}

test('the card of a failed disaster has what was seen and the next hint', async () => {
  const explanation = await explained(scriptOf('solution.sh', 'mirror-fencing'), { trials: ['dead-bmc'] });

  expect(explanation.cards).toMatchObject([{ kind: 'unknown', lines: [] }]);
  expect(explanation.seen.en).toContain('node1 dies together with its BMC');
  expect(explanation.cards[0]?.repair?.text.en).toMatch(/BMC|PDU|SBD/);
});

test("a closed shop gets no solution's lines as a repair", async () => {
  const explanation = await explained('node1# systemctl disable --now httpd', { goal: 'open' });
  const commands = (explanation.repair ?? []).map(({ text }) => text);

  expect(commands.join('\n')).toContain('httpd');
  expect(commands.join('\n')).not.toContain('pcs');
});
