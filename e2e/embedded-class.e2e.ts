import { expect } from '@playwright/test';
import { startClassServer } from './class-server';
import { Embedded, test } from './embed';

test('a cluster embedded from a class server stays out of the class that its reader has joined', async ({
  page,
  publish,
}) => {
  const server = await startClassServer(test.info().outputPath('class.db'));
  const calls: string[] = [];
  page.on('request', (request) => request.url().includes('/api/') && calls.push(request.url()));

  try {
    await page.goto(server.students);
    await page.getByRole('dialog').getByLabel('Your name').fill('student1');
    await page.keyboard.press('Enter');
    await expect(page.locator('.class-bar')).toContainText('student1');

    const { origin, hostname, hash } = new URL(server.students);
    const html = `<script src="${origin}/embed.js"></script><pre>hostname -s</pre>
      <quorate-cluster world="ready" view="terminal" blocks="pre"></quorate-cluster>`;
    await publish(html, {}, hostname);
    expect(calls.splice(0)).not.toEqual([]);

    const cluster = new Embedded(page.locator('body'));
    await cluster.run(0);
    await cluster.expectScreen('node1', /^node1$/m);

    await page.goto(`${origin}/embed.html${hash}&world=bare`);
    await expect(page.getByRole('alert')).toContainText('There is no option “join”');
    expect(calls).toEqual([]);
  } finally {
    await server.kill();
  }
});
