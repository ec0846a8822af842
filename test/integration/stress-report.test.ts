import { expect, test } from 'vitest';
import { answerOf } from '../../src/analysis/causes/answer';
import { conclusionOf } from '../../src/analysis/stress/conclusion';
import { summarize } from '../../src/analysis/stress/summary';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { startWorld } from '../../src/lab/worlds/worlds';
import { after, causesIn, resultOf, resultsOf } from './stress-runs';

const pairAfter = (...lines: string[]) => after(startWorld('after-practice-pair', 1), ...lines);

test('a cure that copies a file works as it is printed', async () => {
  const world = pairAfter('node2# corosync-keygen');
  const [{ commands = [] } = {}] = (await causesIn(world, 'review')) ?? [];
  expect(commands[0]?.text).toContain('scp ');
  const cured = await after(world, ...commands.map(({ machine, text }) => `${machine}# ${text}`));
  expect((await resultOf(cured, 'review')).findings).toEqual([]);
});

test('a site that refuses its page from the start is a finding', async () => {
  const { findings } = await resultOf(await pairAfter('node1# chmod 600 /var/www/html/index.html'), 'baseline');
  expect(findings).toMatchObject([
    { kind: 'wrong-answer', problem: { status: 403 }, causes: [{ kind: 'access-differs', proof: { isReplay: true } }] },
  ]);
});

test('a site without a page, and a setting that is not simulated, are reported as untested', async () => {
  const world = pairAfter("node1,node2# rm /var/www/html/*; echo 'RewriteRule ^/$ /a' > /etc/httpd/conf.d/a.conf");
  const result = await resultOf(await world, 'baseline');
  expect(conclusionOf([result], result.findings.length).en).toMatch(/^Even without a fault, .*HTTP 403\)\. 0 findings/);
  expect(result.limits?.[0]?.en).toMatch(/^Not simulated.*: RewriteRule in /);
});

test('a mistake on both nodes is blamed on both', RELEASE_ONLY, async () => {
  const world = await pairAfter("node1,node2# echo 'KeepAlve On' > /etc/httpd/conf.d/tuning.conf");
  const { findings } = summarize([...(await resultsOf(world, 'move:web:node2', 'kill:website')).values()]);
  expect(findings.map((each) => answerOf(each).headline.en)).toEqual([
    expect.stringMatching(/on node2\..*KeepAlve.*found on node1/),
  ]);
});
