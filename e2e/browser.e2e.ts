import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { axeOf } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, actionTimeout: 15_000 });

async function openBrowser(page: Page, menu: string, name: string) {
  await page.getByRole('button', { name: menu, exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
  const panel = page.getByRole('region', { name });
  const go = async (url: string) => {
    await panel.getByRole('textbox').fill(url);
    await page.keyboard.press('Enter');
  };
  return { panel, go, site: panel.frameLocator('iframe'), status: panel.getByRole('status') };
}

test('the final exercise, typed from its Korean text: the post is read before and after the plug is pulled', async ({
  page,
}) => {
  test.slow();
  const student = new Student(page);
  await student.open('ko', { lab: 'wordpress' });
  await student.focusTerminal('node1');
  for (const [, block = ''] of readFileSync('labs/wordpress/ko.md', 'utf8').matchAll(/```sh node1\n(.*?)\n```/gs))
    for (const line of block.split('\n')) await student.type(line, 'node1');

  const { panel, go, site, status } = await openBrowser(page, '메뉴', '브라우저');
  const send = async (fields: Record<string, string>, button: string) => {
    for (const [label, text] of Object.entries(fields)) await site.getByLabel(label).fill(text);
    await site.getByRole('button', { name: button }).click();
  };
  await expect(panel.getByRole('combobox')).toHaveValue('node4');
  await go('192.168.90.250');
  await send({ 'Site Title': '우리 블로그', Username: 'admin', Password: '비밀', Email: 'a@example.com' }, 'Install');
  await site.getByRole('link', { name: 'Log In' }).click();
  await send({ Username: 'admin', Password: '비밀' }, 'Log In');
  await site.getByRole('link', { name: 'Add New Post' }).click();
  const text = "전원을 뽑아도 <b>'이 글'</b>은 남습니다.";
  await send({ Title: '첫 글', Content: text }, 'Publish');
  await expect(site.getByRole('article')).toContainText(text);
  await student.waitForGoals();

  const active = (await status.textContent())?.match(/node\d/)?.[0] ?? 'none';
  // Pause the clock, so that even a slow test sees the outage.
  // Keys that are pressed inside the page's frame don't reach the workspace.
  await status.click();
  await page.keyboard.press('Alt+p');
  await expect(page.getByRole('button', { name: '일시 정지' })).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: `${active} 전원`, exact: true }).click();
  await page.getByRole('menuitem', { name: '전원 끊기' }).click();
  const reload = panel.getByRole('button', { name: '새로 고침' });
  await reload.click();
  await expect(status).toContainText('일시 정지 상태');
  await page.locator('.scrubber [aria-haspopup]').click();
  await page.getByRole('menuitemradio', { name: '10배' }).click();
  await expect(status).toHaveText(/호스트에 도달할 수 없습니다|연결이 거부되었습니다/);
  await expect(async () => {
    await reload.click();
    await expect(status).toContainText('200 OK', { timeout: 1000 });
  }).toPass({ timeout: 60_000 });
  await expect(status).not.toContainText(active);
  await expect(site.getByRole('article')).toContainText(text);
  await expect(site.getByRole('link', { name: 'Log Out' })).toBeVisible();
});

test("a student's page runs no script and loads nothing real; pcsd's buttons act, and are undone", async ({
  page,
  baseURL,
}) => {
  const student = new Student(page);
  await student.open('en', { lab: 'nfs-vdo', machine: 'node3', theme: 'dark' });
  // The test's own server stands in for the real network.
  const real = `${baseURL}leak`;
  const leaks: string[] = [];
  page.on('response', (response) => response.url().includes('leak') && leaks.push(response.url()));
  await student.focusTerminal('node4');
  await page.keyboard.insertText(
    `dnf -qy install httpd; systemctl start httpd; cd /var/www/html; echo 'h1{color:green}' > s.css; echo second > b.txt; echo '` +
      `<meta http-equiv=refresh content="0;${real}"><link rel=stylesheet href=s.css><link rel=prefetch href=${real}>` +
      `<style>@import "${real}";body{background:url(${real})}</style><h1>Mine</h1><script>document.body.remove()</script>` +
      `<img src=${real} onerror="document.body.remove()"><iframe src=${real}></iframe><a href=${real} target=_top>out</a>` +
      `<form action=b.txt><input name=attributes></form>' > index.html`,
  );
  await student.type('', 'node4');
  const { panel, go, site, status } = await openBrowser(page, 'Menu', 'Browser');
  await go('localhost');
  await expect(site.getByRole('heading')).toHaveCSS('color', 'rgb(0, 128, 0)');
  await expect(site.locator('script, iframe, [onerror], [src]')).toHaveCount(0);
  for (const key of ['Tab', 'Tab', 'x', 'Enter']) await page.keyboard.press(key);
  await expect(panel.getByRole('textbox')).toHaveValue('http://localhost/b.txt?attributes=x');
  await expect(site.getByText('second')).toBeVisible();
  await panel.getByRole('button', { name: 'Back' }).click();
  await site.getByRole('link', { name: 'out' }).click();
  await expect(status).toHaveText('Connection refused');
  expect(leaks).toEqual([]);

  await go('https://node1:2224');
  await expect(status).toContainText('self-signed');
  expect((await axeOf(page).include('.browser').analyze()).violations).toEqual([]);
  await panel.getByRole('button', { name: 'Accept the certificate' }).click();
  await site.getByLabel('Username').fill('hacluster');
  await site.getByLabel('Password').fill('centos');
  await page.keyboard.press('Enter');
  const node2 = site.getByRole('form', { name: 'node2.example.com' });
  await node2.getByRole('button', { name: 'Standby' }).click();
  await expect(node2).toContainText('online, standby');
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await panel.getByRole('button', { name: 'Reload' }).click();
  await expect(node2.getByRole('button', { name: 'Standby', exact: true })).toBeVisible();
});
