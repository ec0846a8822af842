import { expect, type Page, test } from '@playwright/test';
import { axeOf } from './axe';
import { checkResults, handIn, rowOf, tamper } from './class';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await axeOf(page).exclude('.xterm').analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')).toEqual([]);
}

const SET = '#drill=set-1-34-constraints-beginner';

test('a student solves their own drill of a set, reads the debrief, and the class page verifies it', async ({
  page,
}) => {
  const student = new Student(page);
  await student.open('ko', { lab: 'first-cluster' });
  await page.goto(`./${SET}`);
  await page.getByRole('textbox', { name: '이름' }).fill('김민준');
  await page.getByRole('button', { name: '내 드릴 열기' }).click();
  await expect(page.locator('.lab-overlay progress')).toBeVisible();
  await expect(page.locator('.lab-title')).toContainText(/\d\d:\d\d부터 응답하지 않습니다/, { timeout: 60_000 });
  await expect(page.locator('[data-goal="service"]')).toHaveAttribute('data-verdict', 'unmet');

  await student.focusTerminal('ulsan2');
  expect(await student.type('history', 'ulsan2')).not.toContain('pcs');
  expect(await student.type('pcs status', 'ulsan2')).toContain('Stopped (disabled)');
  await student.type('systemctl start httpd; systemctl stop httpd', 'ulsan2');
  await student.type('pcs resource enable licence --wait', 'ulsan2');
  await student.waitForGoals();
  await new LabColumn(page).testButton.click();

  const debrief = page.locator('.debrief');
  await expect(debrief).toBeVisible({ timeout: 120_000 });
  await expect(page.locator('.score-total h2')).toHaveText('통과했습니다');
  await expect(debrief.locator('[data-cause="disabled-dependency"]')).toContainText(
    /pacemaker-schedulerd: notice: Actions: Stop +licence/,
  );
  await expect(debrief).toContainText('클러스터 모르게 리소스를 시작합니다');
  await expect(debrief.locator('[data-side="own"]')).toContainText('- licence: target-role=Stopped');
  await expect(debrief.locator('[data-debrief="safeguards"]')).toContainText(
    /규칙 \d+개로 검사했으나 약해진 안전장치는 찾지 못했습니다/,
  );
  await expectAccessible(page);

  const { file } = await handIn(page, '김민준');
  await page.goto('./#skills');
  await expect(page.locator('[data-skill="placement"][data-level="half"]')).toContainText('복구 1건을 힌트 없이 해결');

  await checkResults(page, SET, { 'good.json': file, 'tampered.json': tamper(file) });
  await expect(rowOf(page, 'good.json')).toHaveAttribute('data-standing', 'passed');
  await expect(rowOf(page, 'tampered.json')).toHaveAttribute('data-standing', 'refused');
});

test('Practice leads to a ticket, and giving up to the debrief', { tag: '@everyday' }, async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await page.goto('./#practice');
  await page.getByRole('link', { name: /^Drills/ }).click();
  await page.getByRole('combobox', { name: 'Skill' }).selectOption('Web, NFS and databases');
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Start a drill' }).click();
  await page.getByRole('button', { name: 'Give up…' }).click({ timeout: 60_000 });
  await page.getByRole('dialog').getByRole('button', { name: 'Give up and see the result' }).click();
  const cause = page.locator('.debrief [data-cause]');
  await expect(cause).toBeVisible({ timeout: 60_000 });
  await expect(cause).toHaveAttribute(
    'data-cause',
    /^(export-clientspec|export-read-only|nfs-port-closed|nfs-utils-missing)$/,
  );
  await expect(page.getByRole('group', { name: 'Up next' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Try another drill' })).toBeVisible();
});

test('a hidden cause earns nothing, is told only by its symptom, and is a hint when the stress test names it', async ({
  page,
}) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await page.goto('./#drill=805596-ogb9hnv2fvb4');
  await expect(page.locator('.goals-count')).toHaveText('0/2 pts', { timeout: 60_000 });
  await new LabColumn(page).testButton.click();
  await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', 'failed', { timeout: 120_000 });
  await expect(page.locator('.tile[data-state="failed"] .tile-name')).toHaveText([
    'A stress test',
    'Hidden cause 1',
    'Hidden cause 2',
  ]);
  await new LabColumn(page).tile('A stress test').click();
  await expect(page.locator('.trial-title')).toHaveText(/^Constraints or capacity keep library off rack2/);
  await expect(page.locator('.exam-result')).not.toContainText('pcmk_delay');
  await expect(new LabColumn(page).pane).not.toContainText('pcmk_delay');
  await expect(page.locator('.goals-count')).toHaveText('0/2 pts');

  await page.locator('.top-bar').getByRole('button', { name: 'Faults' }).click();
  const panel = page.locator('.stress-panel');
  await panel.getByRole('button', { name: 'Run the stress test' }).click();
  await expect(panel).toHaveAttribute('data-phase', 'done', { timeout: 120_000 });
  await expect(panel).not.toContainText('pcmk_delay');
  const isHinted = () => page.evaluate(() => JSON.parse(localStorage.getItem('quorate.drills') ?? '[]')[0].isHinted);
  expect(await isHinted()).toBe(false);
  await panel.getByRole('button', { name: /counts as a hint/ }).click();
  await expect(panel).toContainText('pcmk_delay');
  expect(await isHinted()).toBe(true);
});
