import { expect, type Page, test } from '@playwright/test';
import { illegibleTexts } from './legibility';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

async function openCluster(page: Page, cluster: string) {
  const student = new Student(page);
  await student.open('en', { address: `/#cluster=${cluster}`, details: true });
  await student.focusTerminal('node2');

  return (command: string) => student.type(command, 'node2');
}

async function expectLegible(page: Page): Promise<void> {
  await page.keyboard.press('Alt+p');
  await page.screenshot({ path: test.info().outputPath('room.png') });

  await expect.poll(() => illegibleTexts(page)).toEqual([]);
  await expect
    .poll(() => page.locator('.topology-box').evaluate((box) => box.scrollHeight - box.clientHeight))
    .toBeLessThan(2);
}

test('a fencing with a wrong password ends at the hypervisor', async ({ page }) => {
  const type = await openCluster(page, 'trio');
  await type('pcs stonith update kvm password=wrong');
  await page.getByRole('button', { name: 'Power of node1' }).click();
  await page.getByRole('menuitem', { name: 'Cut the power' }).click();

  await expect(page.locator('.fence-controller')).toContainText(/host.*refuses node[23]/, { timeout: 60_000 });
  await expect(page.locator('.shot .wire')).toHaveCount(1);
  await expect(page.locator('.cord.is-pulled')).toHaveCount(0);
  await expectLegible(page);
});

test('a DRBD split brain shows both promotions, and the cut on the cables', async ({ page }) => {
  const type = await openCluster(page, 'drbd');
  await type('pcs property set stonith-enabled=false');
  await page.getByRole('button', { name: 'Cut the link node1 – node2' }).press('Enter');

  await expect(page.locator('.is-twice > [data-state=promoted]')).toHaveCount(2, { timeout: 90_000 });
  await expect(page.getByRole('img', { name: /internal drops packets between node1 and node2/ })).toBeVisible();
  await expect(page.locator('.cut-path')).toHaveCount(1);
  await expectLegible(page);

  await page.locator('.topology-head .list-toggle').click();
  await expect(page.locator('.machine-list')).toContainText(/drops packets.*promoted twice/s);
});

test('one click cuts all links between two sites, and another restores them', async ({ page }) => {
  await new Student(page).open('en', { address: '/#cluster=sites' });
  const votes = page.locator('[data-site=siteA] .votes');
  await expect(votes).toHaveAccessibleName('Votes for webticket: 3. Needed: 2.');

  await page.getByRole('button', { name: 'Cut the link siteA – siteB' }).press('Enter');
  await expect(votes).toHaveAccessibleName(/About to expire: 1/);
  await expect(page.locator('.link-cut')).toHaveCount(1);

  await page.getByRole('button', { name: 'Restore the link siteA – siteB' }).press('Enter');
  await expect(votes).toHaveAccessibleName('Votes for webticket: 3. Needed: 2.');
  await expect(page.locator('.link-cut')).toHaveCount(0);
});

test('sites stand apart, and a crowded machine counts every resource that it hides', async ({ page }) => {
  const type = await openCluster(page, 'sites');
  await expect(page.locator('.site-ground')).toHaveCount(2);

  await type('for n in {1..16}; do pcs resource create filler$n ocf:pacemaker:Dummy; done; curl 192.168.122.1:81');
  await expect(page.locator('.refusal')).toBeVisible();
  await expectLegible(page);

  const card = page.locator('.card[data-machine=node2]');
  const hidden = await card.locator('.chip').filter({ visible: false }).count();
  await expect(card.getByText(`+${hidden}`, { exact: true })).toBeVisible();
});
