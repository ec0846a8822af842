import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { COMMAND } from './class-server';
import { Embedded, test } from './embed';
import { Student } from './student';

test('a saved cluster goes into a page, on into Quorate, and from there into a plain iframe', async ({
  page,
  context,
  publish,
  script,
}) => {
  const path = test.info().outputPath('cluster.json.gz');
  execFileSync(process.execPath, [COMMAND, 'run', '--world', 'after-practice-pair', '--save', path, '-'], {
    input: 'node1# echo prepared > note\n',
  });

  const downloads: string[] = [];
  page.on(
    'request',
    (request) => new URL(request.url()).pathname === '/cluster.json.gz' && downloads.push(request.frame().url()),
  );
  const html = `${script}<pre>echo changed >> note; echo $(cat note)</pre>
    <quorate-cluster saved="cluster.json.gz" view="terminal" blocks="pre"></quorate-cluster>`;
  await publish(html, { '/cluster.json.gz': readFileSync(path) });
  await page.waitForLoadState('networkidle');
  expect(downloads).toEqual([]);

  const cluster = new Embedded(page.locator('body'));
  await cluster.run(0);
  await cluster.expectScreen('node1', /^prepared changed$/m);

  await cluster.press('Start over');
  await cluster.run(0);
  await expect(cluster.button(0, 'Done')).toBeVisible();
  expect(downloads).toEqual([page.url()]);

  await page.evaluate(() => document.documentElement.setAttribute('lang', 'ko'));
  const opened = context.waitForEvent('page');
  await cluster.press('Quorate에서 열기');
  const tab = new Student(await opened);
  await expect(tab.page.locator('.timeline-status')).toContainText('원본과 똑같이', { timeout: 60_000 });
  await tab.focusTerminal('node1');
  expect(await tab.type('echo $(cat note)', 'node1')).toMatch(/^prepared changed$/m);

  await tab.showTime();
  await tab.page.getByRole('button', { name: '링크 복사' }).click();
  await tab.page.getByRole('button', { name: '페이지에 넣기…' }).click();
  const iframe = await tab.page.getByRole('textbox', { name: /LMS/ }).inputValue();
  const downloaded = tab.page.waitForEvent('download');
  await tab.page.getByRole('button', { name: 'cluster.json.gz 내려받기' }).click();
  const bytes = readFileSync(await (await downloaded).path());

  await tab.page.reload();
  await expect(tab.page.locator('html')).toHaveAttribute('lang', 'ko');
  await tab.page.close();

  await publish(iframe.replace('saved=', `saved=${page.url()}`), { '/cluster.json.gz': bytes });
  await cluster.press('Start the cluster');
  await cluster.type('echo $(cat note)');
  await cluster.expectScreen('node1', /^prepared changed$/m);
});
