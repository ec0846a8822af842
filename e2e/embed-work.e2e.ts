import { expect } from '@playwright/test';
import { Clusters } from './clusters';
import { Embedded, test } from './embed';
import { Student } from './student';

test('an embedded cluster neither sees nor changes saved work, and opens beside it', async ({
  page,
  context,
  publish,
  script,
}) => {
  const learner = new Student(page);
  await learner.open('en', { address: './#cluster=pair' });
  await learner.focusTerminal('node1');
  await learner.type('touch own-work', 'node1');
  await expect(page.locator('.status-line')).toContainText('Saved');

  // On the same host the browser doesn't partition the frame's storage, so the learner's would be within its reach.
  const html = `${script}<script>heard = []; onmessage = ({ data }) => heard.push(data)</script>
    <quorate-cluster world="ready" view="terminal" theme="dark" blocks="pre"></quorate-cluster>
    <pre>touch embedded-work; echo *-work</pre>`;
  await publish(html, {}, '127.0.0.1');
  const stored = await context.storageState({ indexedDB: true });
  expect(JSON.stringify(stored)).toContain('own-work');

  const cluster = new Embedded(page.locator('body'));
  await cluster.run(0);
  await cluster.expectScreen('node1', /^embedded-work$/m);
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB'] as const)
    await expect(cluster.frame.locator('html').evaluate((_html, key) => Boolean(window[key]), name)).rejects.toThrow(
      `has no ${name}`,
    );
  await expect
    .poll(() => page.evaluate('heard'))
    .toEqual([
      { kind: 'listening' },
      { kind: 'ready' },
      ...['waiting', 'running', 'done'].map((state) => ({ kind: 'block', id: 1, state })),
    ]);

  // A page saves its screens as it closes.
  await page.reload();
  expect(await context.storageState({ indexedDB: true })).toEqual(stored);

  await cluster.run(0);
  await cluster.expectScreen('node1', /^embedded-work$/m);

  // The learner's own language wins over the page's.
  await page.evaluate(() => document.documentElement.setAttribute('lang', 'ko'));
  const opened = context.waitForEvent('page');
  await cluster.press('Quorate에서 열기');
  const tab = new Student(await opened);
  await expect(tab.page).not.toHaveURL(/run=/, { timeout: 60_000 });
  expect(await tab.page.evaluate('opener')).toBeNull();

  await tab.focusTerminal('node1');
  expect(await tab.type('echo *-work', 'node1')).toMatch(/^embedded-work$/m);
  expect(await tab.screen('node1')).not.toContain('own-work');

  await new Clusters(tab.page).switchTo('Two nodes');
  await tab.focusTerminal('node1');
  expect(await tab.type('echo *-work', 'node1')).toMatch(/^own-work$/m);
});

test('both snippets of Copy link continue the run in another page', async ({ page, publish }) => {
  const author = new Student(page);
  await author.open('en', { address: './#cluster=pair' });
  await author.focusTerminal('node1');
  await author.type('echo prepared > note', 'node1');
  await author.showTime();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await page.getByRole('button', { name: 'Embed…' }).click();

  const copy = async (name: RegExp) => {
    await page.getByRole('group', { name }).getByRole('button', { name: 'Copy' }).click();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  const element = await copy(/notes and slides/);
  const iframe = await copy(/LMS/);

  const cluster = new Embedded(page.locator('body'));
  await publish(element);
  await cluster.start();
  await cluster.type('cat note; rm -f note');
  await cluster.expectScreen('node1', /^prepared$/m);

  await cluster.press('Start over');
  await cluster.expectScreen('node1', /^(?!.*rm -f).*#$|rm -f.*new session.*#$/s);
  await cluster.type('echo again $(cat note)');
  await cluster.expectScreen('node1', /^again prepared$/m);

  await publish(
    `<meta http-equiv="content-security-policy" content="script-src 'none'"><p style="width: 700px">${iframe}`,
  );
  await cluster.press('Start the cluster');
  await cluster.type('cat note');
  await cluster.expectScreen('node1', /^prepared$/m);
});
