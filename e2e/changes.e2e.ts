import { expect, test } from '@playwright/test';
import { checkResults, handIn, rowOf } from './class';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 120_000 };
const EXAM_LINK = '#exam=set-1-5-30-2';
const NAME = '김민준';
/** It solves the first task of that student's paper. */
const ANSWER = 'pcs resource update website op monitor interval=8s timeout=30s --wait';
const STRAY = 'systemctl disable chronyd';
const RISKY = 'pcs acl enable';

test("an exam's other changes are shown to the instructor, and its cautions to the student", async ({ page }) => {
  test.slow();
  const student = new Student(page);
  await student.open('ko', { lab: 'first-cluster' });
  await page.goto(`./${EXAM_LINK}`);
  await page.getByRole('textbox', { name: '이름' }).fill(NAME);
  await page.getByRole('button', { name: '내 시험 시작' }).click();
  await expect(page.locator('.lab-title')).toContainText('시험', SLOW);

  await student.focusTerminal('busan1');
  await student.type(`${ANSWER}; ${STRAY}; pcs node standby --wait; pcs node unstandby`, 'busan1');
  await student.type(RISKY, 'busan1');
  await page.getByRole('button', { name: '끝내고 채점하기' }).click();
  await page.getByRole('button', { name: '지금 채점' }).click();
  await page.locator('summary', { hasText: '실제 머신에서 주의할 점' }).click(SLOW);
  const cautions = page.getByRole('region', { name: '실제 머신에서 주의할 점' });
  await expect(cautions).toContainText(`busan1# ${RISKY}`, SLOW);
  await expect(cautions).not.toContainText(STRAY);

  const { file } = await handIn(page, NAME);
  await checkResults(page, EXAM_LINK, { 'paper.json': file });
  await rowOf(page, 'paper.json').getByRole('button').click();
  await page.getByRole('button', { name: '그 밖의 변경 보기' }).click(SLOW);
  const changes = page.getByRole('region', { name: '그 밖의 변경' });
  await expect(changes).toContainText(`busan1# ${STRAY}`, SLOW);
  await expect(changes).not.toContainText('pcs node');
});
