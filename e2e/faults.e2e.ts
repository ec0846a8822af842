import { expect, type Page, test } from '@playwright/test';
import { axeOf } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const voteLabels = (page: Page) => page.locator('.hull-votes');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openLab(page: Page, lab: string): Promise<Student> {
  const student = new Student(page);
  await student.open('en', { lab, details: true });
  await expect(voteLabels(page)).toHaveCount(1);
  return student;
}

async function wait(student: Student, seconds: number): Promise<void> {
  await student.focusTerminal('node1');
  await student.type(`sleep ${seconds}`, 'node1');
}

const clickLine = (page: Page, name: string) => button(page, name).locator('.link-handle').click();

/** Counts the overlapping pairs among cards, their contents, vote labels, link handles and plugs. */
function overlaps(page: Page): Promise<number> {
  return page.locator('.card, .card .fitted-flow > :visible, .hull-votes, .plug, .link-handle').evaluateAll((parts) => {
    const collide = (one: Element, other: Element) => {
      const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
      // What belongs to a card must lie wholly inside it.
      if (one.contains(other)) return b.left < a.left || b.right > a.right || b.top < a.top || b.bottom > a.bottom;
      return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    };
    return parts.flatMap((one, at) => parts.slice(at + 1).filter((other) => collide(one, other))).length;
  });
}

test('a link is cut by mouse and by keyboard; scrub back, fork, compare, heal and share', async ({ page, browser }) => {
  const student = await openLab(page, 'fence-race');
  await student.showTime();
  const cut = 'Cut the link node1 – node2';
  await clickLine(page, cut);
  await page.locator('.topology-notice').getByRole('button', { name: 'Undo' }).click();
  await expect(button(page, cut)).toHaveCount(1);
  await expect(page.locator('.mark-fault')).toHaveCount(0);

  await wait(student, 600);
  await clickLine(page, cut);
  await wait(student, 120);
  await expect(voteLabels(page)).toHaveCount(2);
  await expect(page.locator('.topology-panel').getByRole('alert').first()).toContainText(
    /Split brain.*node1 and node2/,
  );
  await expect.poll(() => overlaps(page)).toBe(0);

  await student.scrub(0.6);
  await expect(voteLabels(page)).toHaveCount(1);
  await button(page, 'Continue from here').click();
  await button(page, 'Compare').click();
  await expect(page.locator('.branch-comparison .is-different').first()).toHaveText(/node1.*2\/2 votes.*1\/2 votes/);

  await button(page, cut).press('Enter');
  await wait(student, 20);
  await expect(voteLabels(page)).toHaveCount(2);
  await button(page, 'Restore the link node1 – node2').press('Enter');
  await wait(student, 20);
  await expect(voteLabels(page)).toHaveText(['quorate · 2/2 votes']);
  await expect(page.locator('.topology-panel').getByRole('alert')).toHaveCount(0);

  const other = await student.shareRun(browser);
  await other.showDetails();
  await expect(voteLabels(other.page)).toHaveText(['quorate · 2/2 votes']);
  await other.page.context().close();
});

test('a prediction is asked for, held against what happened, and kept', async ({ page }) => {
  const student = await openLab(page, 'tie-breaker');
  await button(page, 'Faults').click();
  await page.getByLabel('Let me predict the outcome first').check();
  await page.getByRole('button', { name: /halves/i }).click();
  const quorum = page.getByRole('group', { name: 'Which nodes keep quorum?' });
  await quorum.getByLabel('node1').check();
  await expect(page.locator('.link-cut')).toHaveCount(0);
  await button(page, 'Inject the fault').click();
  await button(page, 'Faster').click();
  await expect(quorum).toContainText('Incorrect. Actual result: none');
  await expect(page.locator('.prediction')).toContainText('quorum 0/1 · fencing 1/1 · placement 1/1');
  await expect.poll(() => overlaps(page)).toBe(0);
  expect((await axeOf(page).include('.fault-panel').analyze()).violations).toEqual([]);

  await button(page, 'Explain the quorum').click();
  await page.getByLabel('auto_tie_breaker').check();
  await expect(page.locator('.quorum [role=status] .is-good')).toBeInViewport();
  await expect.poll(() => overlaps(page)).toBe(0);

  await page.reload();
  await student.waitForPrompt('node1');
  await page.getByRole('button', { name: /^Faults \d+$/ }).click();
  await button(page, 'Clear all faults').click();
  await wait(student, 20);
  await page.getByRole('button', { name: /isolate/i }).click();
  for (const node of ['node2', 'node3', 'node4']) await quorum.getByLabel(node).check();
  await button(page, 'Inject the fault').click();
  await wait(student, 70);
  await expect(page.locator('.prediction')).toContainText('quorum 1/2 · fencing 2/2 · placement 1/2');
});

test('two branches are compared, each under its own heading', { tag: '@everyday' }, async ({ page }) => {
  const student = await openLab(page, 'fence-race');
  await wait(student, 600);
  await clickLine(page, 'Cut the link node1 – node2');
  await wait(student, 20);
  await expect(voteLabels(page)).toHaveCount(2);
  await student.scrub(0.6);
  await button(page, 'Continue from here').click();
  await button(page, 'Compare').click();
  const comparison = page.locator('.branch-comparison');
  await expect(comparison.getByRole('columnheader')).toHaveText([/^This branch/, /^Previous branch/]);
  const cells = comparison.locator('.is-different', { hasText: /^node1/ }).getByRole('cell');
  await expect(cells).toHaveText([/2\/2 votes/, /1\/2 votes/]);
});

test('a node that can’t be fenced is unclean until somebody confirms it', { tag: '@everyday' }, async ({ page }) => {
  const student = await openLab(page, 'broken-fence');
  const card = page.locator('.card[data-machine=node3]');
  await expect(card).toHaveAttribute('data-state', 'unclean');
  await student.focusTerminal('node1');
  await student.type('pcs stonith confirm node3.example.com --force', 'node1');
  await expect(card).toHaveAttribute('data-state', 'off');
});
