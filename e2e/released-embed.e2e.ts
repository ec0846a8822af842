import { readFileSync } from 'node:fs';
import { textOf } from '../test/released/stored';
import { Embedded, test } from './embed';
import { expect } from './released';

const FOLDER = 'test/released/1.2.0';
/** Where that release was served when its snippets were copied. */
const DEPLOYMENT = 'http://127.0.0.1:4610/';

test('1.2.0 lecture notes: each embedded cluster starts as it did', async ({ page, publish, baseURL }) => {
  const html = textOf(FOLDER, 'notes.html').replaceAll(DEPLOYMENT, String(baseURL));
  await publish(html, { '/library.json.gz': readFileSync(`${FOLDER}/library.json.gz`) });

  for (const section of ['#run', '#iframe']) {
    const cluster = new Embedded(page.locator(section));
    await (section === '#run' ? cluster.start() : cluster.press('Start the cluster'));
    await cluster.type('cat note');
    await cluster.expectScreen('node1', /^prepared$/m);
  }

  const saved = new Embedded(page.locator('#saved'));
  await saved.run(0);
  await saved.expectScreen('deb1', /^from the library$/m);

  const site = new Embedded(page.locator('#site'));
  await site.run(0);
  await site.expectScreen('birch', /^birch\.example\.com\n0\.12/m);
});

test('1.3.0 lecture notes: an embedded figure plays to its end', async ({ page, publish, baseURL }) => {
  await publish(textOf('test/released/1.3.0', 'notes.html').replace('http://127.0.0.1:4421/', String(baseURL)));
  const embedded = new Embedded(page.locator('#figure'));
  const { frame } = embedded;

  await embedded.start();
  await expect(frame.locator('[data-figure="forming"]')).toHaveAttribute('aria-busy', 'false');
  await frame.getByRole('slider', { name: 'Time', exact: true }).press('End');

  await expect(frame.locator('[data-result]')).toContainText('Which nodes have quorum at the end? No node', {
    useInnerText: true,
  });
});
