import { expect, test } from '@playwright/test';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

test('two clusters are two islands, and no partitions', async ({ page }, info) => {
  const student = new Student(page);
  await student.open('en', { lab: 'dr', details: true });
  for (const [site, node, other] of [
    ['PRsite', 'node1', 'node2'],
    ['DRsite', 'node3', 'node4'],
  ] as const) {
    await student.focusTerminal(node);
    await student.type('pcs host auth -u hacluster -p centos node{1..4}.example.com', node);
    await student.type(`pcs cluster setup ${site} {${node},${other}}.example.com --start --wait=90`, node);
    await student.type('pcs property set stonith-enabled=false', node);
    await student.type('pcs resource create app ocf:pacemaker:Dummy --wait', node);
  }
  await expect(page.locator('.hull')).toHaveCount(2);
  await expect(page.locator('.topology-head')).not.toContainText(/partition|split/i);
  await page.locator('[data-resource="app@DRsite"]').first().click();
  await expect(page.locator('.why-body')).toContainText('node3');
  await page.screenshot({ path: info.outputPath('sites.png') });
});
