import { expect, type Page, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 120_000 };

const press = (page: Page, name: string) => page.getByRole('button', { name }).first().press('Enter', SLOW);

test('a failed task shows the student’s line, also after a reload, and its correction passes', async ({
  page,
}, info) => {
  const student = new Student(page);
  const card = page.locator('[data-card]').first();
  const finish = async () => {
    await press(page, 'Finish and grade');
    await press(page, 'Grade now');
  };

  await student.chooseSettings('en');
  await page.goto('./#task=2-operation-timing-1');
  await expect(page.locator('.prose summary')).toHaveText(['The system', 'Grading'], SLOW);
  await student.focusTerminal('prod1');
  await student.type('pcs resource update booking-web op monitor interval=50s timeout=30s --wait', 'prod1');
  await finish();

  await expect(card).toBeInViewport({ ratio: 1, ...SLOW });
  await page.screenshot({ path: info.outputPath('task.png') });
  await expect(card.locator('mark')).toContainText('50s');
  expect(await accessibilityProblems(page)).toEqual([]);

  await student.type('touch /root/after-grading', 'prod1');
  await expect(page.locator('.status-line')).toContainText('Saved');
  await page.reload();
  await expect(card.locator('mark')).toContainText('50s', SLOW);

  await press(page, 'Back to my work');
  await expect(page.getByRole('region', { name: 'Hint' }).locator('mark')).toContainText('50s', SLOW);
  await page.screenshot({ path: info.outputPath('hint.png') });

  const word = await card.locator('p', { hasText: /^Try / }).locator('code').textContent();
  await student.focusTerminal('prod1');
  await student.type(`pcs resource update booking-web op monitor ${word} timeout=30s --wait`, 'prod1');
  await finish();
  await expect(page.locator('.score-total h2')).toHaveText('Passed', SLOW);
});

test('a drill tells a cause only as a hint, or after giving up', async ({ page }, info) => {
  const attempts = () => page.evaluate(() => JSON.parse(localStorage.getItem('quorate.drills') ?? '[]'));

  await new Student(page).chooseSettings('ko');
  await page.goto('./#drill=805596-ogb9hnv2fvb4');
  await expect(page.locator('.goals-count')).toHaveText('0/2점', SLOW);
  await press(page, '내 클러스터 테스트');
  await expect(page.locator('[data-exam="failed"]')).toBeVisible(SLOW);
  expect(await attempts()).toMatchObject([{ isHinted: false }]);

  await press(page, '원인 찾기(힌트로 기록됩니다)');
  await expect(page.locator('[data-card]').first()).toBeInViewport({ ratio: 1, ...SLOW });
  expect(await attempts()).toMatchObject([{ isHinted: true }]);
  await page.screenshot({ path: info.outputPath('drill.png') });

  await press(page, '포기…');
  await press(page, '포기하고 결과 보기');
  await expect(page.locator('[data-cause]').first()).toBeInViewport(SLOW);
  await page.screenshot({ path: info.outputPath('given-up.png') });
  expect(await accessibilityProblems(page)).toEqual([]);
});
