import { expect, test } from 'vitest';
import { addsFalseFencing } from '../../../src/explain/evidence/false-fencing';
import { explain, type Question } from '../../../src/explain/explain';
import { remedyOf, reportOf } from '../../../src/explain/report';
import { Replay } from '../../../src/explain/work/replay';
import { workOfScript } from '../../../src/explain/work/script-work';
import { built, scriptOf, shop, start, stepsOf } from './shop-designs';

async function explained(script: string, question: Question) {
  const explanation = await explain(await Replay.of(shop.lab, workOfScript(start, stepsOf(script))), question);
  if (!explanation) throw new Error('nothing fails');
  return explanation;
}

test('the card of a failed disaster has only what was seen', async () => {
  const explanation = await explained(scriptOf('solution.sh', 'mirror-fencing'), { trials: ['dead-bmc'] });

  expect(explanation.cards).toMatchObject([{ kind: 'unknown', lines: [] }]);
  expect(explanation.seen.en).toContain('node1 dies together with its BMC');
  expect(remedyOf(explanation).commands).toEqual([]);
  expect(reportOf(explanation, 'en').join('\n')).toContain('The hints follow');
});

test("a closed shop gets no solution's lines as a repair", async () => {
  const explanation = await explained('node1# systemctl disable --now httpd', { goal: 'open' });
  const commands = remedyOf(explanation).commands.map(({ text }) => text);

  expect(commands.join('\n')).toContain('httpd');
  expect(commands.join('\n')).not.toContain('pcs');
});

test('one of two PDUs is false fencing, and both in a level are not', async () => {
  const before = await built(scriptOf('solution.sh', 'mirror-fencing'));

  expect(await addsFalseFencing(before, await built(scriptOf('wrong/one-pdu.sh')))).toBe(true);
  expect(await addsFalseFencing(before, await built(scriptOf('solution.sh')))).toBe(false);
});
