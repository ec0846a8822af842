import { expect, type Page, test } from '@playwright/test';
import { sealed } from '../src/engine/class/result';
import { axeOf } from './axe';
import { checkResults, downloaded, handIn, openBySearch, rowOf, tamper } from './class';
import { LabColumn } from './lab-column';
import { Student } from './student';

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await axeOf(page).exclude('.xterm').analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')).toEqual([]);
}

// A page that is left open goes on simulating, and slows every later test.
test.afterAll(({ browser }) => Promise.all(browser.contexts().map((context) => context.close())));

test.use({ viewport: { width: 1366, height: 768 } });

const SETUP =
  'pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90';

test('results are played again by the class page, which tells the good from the others', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await student.focusTerminal('node1');
  await student.type(SETUP, 'node1');
  const half = await handIn(page, '=1+1');
  await student.focusTerminal('node1');
  await student.type('pcs property set stonith-enabled=false', 'node1');
  await student.type('pcs node standby --all', 'node1');
  await page.keyboard.press('Control+Shift+Z');
  await page.getByRole('tab', { name: 'Lab', exact: true }).click();
  await student.showWholeText();
  await page.locator('[data-goal] .quiet-button').last().click();
  await expect(page.locator('.status-line')).toContainText('Saved');
  await page.reload();
  await student.focusTerminal('node1');
  await student.type('pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200 --wait=30', 'node1');
  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 20; virsh start node1; sleep 90', 'host');
  await student.waitForGoals();
  await new LabColumn(page).testButton.click();
  await expect(page.locator('.exam-passed').first()).toBeVisible();
  const { file, code } = await handIn(page, '학생 가');
  await expect(page.locator('.hand-in')).toContainText('Every required goal is met. The replay was verified.');
  expect(code.length).toBeLessThan(4096);
  await expectAccessible(page);

  const files = { 'good.json': file, 'tampered.json': tamper(file), 'essay.txt': 'My essay' };
  await checkResults(page, page.url(), files);
  await expect(rowOf(page, 'good.json')).toHaveText(/학생 가.*Complete.*passedguided/);
  await expect(rowOf(page, 'tampered.json')).toHaveText(/Refused.*claims verdicts/);
  await expect(rowOf(page, 'essay.txt')).toHaveText(/Refused.*can’t be read/);

  // An endless run must not block the other results.
  const endless = JSON.parse(tamper(file));
  const log = [
    [1e6, { kind: 'open', terminal: 0, machine: 'node1', columns: 80, rows: 24 }],
    [9, 'while :; do :; done\r'],
  ];
  endless.run.legs = [{ log, time: 1e12 }];
  await page.getByLabel('Time limit per replay').selectOption('10');
  await page
    .locator('input[name="results"]')
    .setInputFiles({ name: 'endless.json', mimeType: '', buffer: Buffer.from(JSON.stringify(sealed(endless))) });
  await expect(rowOf(page, 'endless.json').locator('.spinner')).toBeVisible();
  await page.getByLabel('Time limit per replay').selectOption('60');
  await page.getByLabel('Or paste result codes').fill(`mine: ${half.code} thanks`);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(rowOf(page, 'endless.json')).toContainText('time limit (10 s)', { timeout: 30_000 });
  await expect(rowOf(page, 'endless.json')).toHaveAttribute('data-standing', 'pending');
  await expect(rowOf(page, 'pasted')).toHaveText(/Not complete.*The same run as 학생 가/);
  await expect(page.locator('.hurdles')).toContainText('1 stuck here: =1+1');
  await rowOf(page, 'pasted').getByRole('button').press('Enter');
  await expect(page.locator('.roll-detail')).toContainText(SETUP);
  await expectAccessible(page);

  await page.getByRole('button', { name: '한국어' }).click();
  await page.evaluate(() => Object.assign(document.documentElement.dataset, { theme: 'dark' }));
  // The endless run is being tried again.
  await page.getByRole('button', { name: 'CSV' }).click();
  const csv = (await downloaded(page.getByRole('button', { name: '기다리지 않고 저장' }))).toString();
  expect(csv).toContain('"채점 보류"');
  expect(csv).toMatch(/^\ufeff"이름".*"'=1\+1","미완료".*"학생 가","완료"/s);
  await expectAccessible(page);

  await page.getByLabel('실습지에 넣을 이름').fill('학생 가\n학생 나');
  await page.getByRole('button', { name: '학생용 실습지' }).click();
  await expect(page.locator('.paper')).toHaveText([/학생 가/, /학생 나/]);
  await expect(page.locator('.printout')).not.toContainText('solution.sh');
  await expectAccessible(page);
  await page.getByRole('button', { name: '수업으로' }).click();
  await page.getByRole('button', { name: '강사용 정답지' }).click();
  await expect(page.locator('.printout')).toContainText('solution.sh');
});

test('a lecturer presents by remote, and a student follows the run', async ({ page, browser }) => {
  const lecturer = new Student(page);
  await lecturer.open('en', { lab: 'first-cluster' });
  const first = (await page.locator('#lab-text .command code').first().textContent()) ?? '';
  await openBySearch(page, /Presenter mode/);
  await expect(page.locator('.presenter')).toContainText(/0 \/ [1-9]/);
  await expect(page.locator('[data-goal] .quiet-button').first()).toBeHidden();
  const cast = page.locator('.key-cast code');
  await page.keyboard.press('PageDown');
  await expect(cast).toHaveText(first);
  await page.keyboard.press('PageUp');
  await lecturer.waitForPrompt('node1');
  await page.keyboard.press('PageDown');
  await expect.poll(() => lecturer.screen('node1')).toContain('pcs cluster setup');
  await page.keyboard.press('PageDown');
  await lecturer.waitForPrompt('node1');
  // Send the line and its Enter as one input event, as happens with fast typing.
  await page.evaluate(() =>
    document.activeElement?.dispatchEvent(
      new InputEvent('input', { inputType: 'insertText', data: 'passwd hacluster\r' }),
    ),
  );
  await expect.poll(() => lecturer.screen('node1')).toContain('New password:');
  await page.keyboard.type('unseen');
  await expect(cast).toHaveText('passwd hacluster');
  await page.keyboard.press('Control+c');
  await expect(page.locator('.key-cast kbd')).toHaveText('Ctrl+C');
  await lecturer.waitForPrompt('node1');
  await lecturer.type('sleep 30; pcs status', 'node1');
  await expect(page.locator('[data-goal]').first()).toHaveAttribute('data-verdict', 'met');
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Leave' }).click();
  await openBySearch(page, /Follow me/);
  await page.getByRole('button', { name: 'Copy a link to my run' }).click();
  await expect(page.locator('.follow')).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const student = new Student(await (await browser.newContext()).newPage());
  await student.open('ko', { address: link, theme: 'dark' });
  const panel = student.page.locator('.follow');
  await expect(panel).toContainText('0 / 3', { timeout: 60_000 });
  for (let step = 0; step < 3; step++) await panel.getByRole('button', { name: '다음' }).press('Enter');
  await expect(panel.locator('.follow-output')).toContainText('partition with quorum');
  await expect(student.page.locator('.playback-bar')).toContainText('강사의 클러스터');
  await expectAccessible(student.page);
  await student.focusTerminal('node1');
  expect(await student.type('pcs status', 'node1')).toContain('Error');
  await panel.getByRole('button', { name: '이 단계부터' }).click();
  await expect(student.page.locator('.playback-bar')).toBeHidden();
  await expect(student.page.locator('.card[data-state=member]')).toHaveCount(3);
  await handIn(student.page, '학생');
  await expect(student.page.locator('.hand-in')).toContainText('인정되지 않습니다');
});
