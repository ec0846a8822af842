import { expect, test } from '@playwright/test';
import { Student } from './student';

test('the mock exam shows no verdict until it is finished, and then a score by topic', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const student = new Student(page);
  await student.open('ko', { lab: 'mock-exam' });
  await expect(page.getByRole('timer')).toContainText('남은 시간');
  await student.showTime();
  await expect(page.getByRole('button', { name: /일시 정지|시뮬레이션 속도/ })).toHaveCount(0);
  const name = await page.locator('.prose p', { hasText: '세 노드로' }).locator('code').innerText();
  await student.focusTerminal('node1');
  await student.type('pcs host auth -u hacluster -p centos node1 node2 node3', 'node1');
  await student.type(`pcs cluster setup ${name} node1 node2 node3 --enable`, 'node1');
  await page.getByRole('button', { name: '끝내고 채점하기' }).click();
  await expect(page.locator('[data-goal="cluster"]')).toHaveAttribute('data-verdict', 'unsettled');
  await page.getByRole('button', { name: '지금 채점' }).click();
  await expect(page.locator('.score-total')).toContainText('통과하지 못했습니다10 / 100', { timeout: 120_000 });
  await expect(page.locator('[data-topic="cluster"]')).toContainText('10 / 10');
  await expect(page.locator('[data-topic="gfs2"]')).toContainText('0 / 12');
  await expect(page.getByRole('button', { name: '실행 취소' })).toHaveCount(0);
});

test('a running exam goes on in one tab only', async ({ page, context }) => {
  await new Student(page).open('en', { lab: 'mock-exam' });
  const second = await context.newPage();
  await second.goto('./#lab=mock-exam');
  await new Student(second).workHere();
  await expect(page.getByRole('dialog', { name: 'Quorate is open in another tab' })).toBeVisible();

  await second.getByRole('button', { name: 'Finish and grade' }).click();
  await expect(second.getByRole('button', { name: 'Grade now' })).toBeEnabled();
});
