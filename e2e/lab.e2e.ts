import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { LabColumn } from './lab-column';
import { type Language, Student } from './student';

const LAB = 'cluster-lab';
const solution = parseScript(readFileSync(`labs/${LAB}/solution.sh`, 'utf8'));

const labels = {
  ko: { exam: '내 클러스터 테스트', passed: '통과했습니다' },
  en: { exam: 'Test my cluster', passed: 'Passed' },
} satisfies Record<Language, unknown>;

for (const language of ['ko', 'en'] as const) {
  test(`a student does the first lab (${language}): goals tick, the exam passes, a reload keeps it`, async ({
    page,
  }) => {
    test.setTimeout(300_000);
    const student = new Student(page);
    await student.open(language, { lab: LAB });
    await new LabColumn(page).openStep(1);
    await expect(page.locator('[data-goal]').first()).toBeVisible();
    await expect(page.locator('[data-goal][data-verdict="met"]')).toHaveCount(0);
    let at = '';
    for (const { machine, command } of solution) {
      if (machine !== at) await student.focusTerminal(machine);
      at = machine;
      const lines = command.split('\n');
      for (const line of lines.slice(0, -1)) {
        await page.keyboard.type(line);
        await page.keyboard.press('Enter');
      }
      await student.type(lines.at(-1) ?? '', machine);
    }
    await student.waitForGoals();
    await page.getByRole('button', { name: labels[language].exam }).click();
    await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', 'passed', { timeout: 60_000 });
    await expect(page.locator('.exam-result')).toContainText(labels[language].passed);
    await expect(page.locator('.status-line')).toContainText(/저장됨|Saved/, { timeout: 20_000 });
    await page.reload();
    await student.focusTerminal('node1');
    await student.waitForGoals();
    expect(await student.type('pcs cluster status', 'node1')).toContain('node1.example.com');
  });
}

test('a command typed for me arrives in a terminal that has yet to be opened', async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await new LabColumn(page).openStep(1);
  const block = page.locator('.lab-panel .command').first();
  await block.getByRole('button', { name: 'node2', exact: true }).click();
  await block.getByRole('button', { name: 'Type it for me' }).click();
  await expect.poll(() => student.screen('node2')).toMatch(/# nmcli con add [\s\S]*nmcli con up eth1$/);
});

test('a command typed for me replaces the half-typed line', async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await new LabColumn(page).openStep(1);
  const block = page.locator('.lab-panel .command').first();
  const copies = async () => (await student.screen('node2')).match(/nmcli con add/g)?.length;
  const typeForMe = async () => {
    await block.getByRole('button', { name: 'node2', exact: true }).click();
    await block.getByRole('button', { name: 'Type it for me' }).click();
  };

  await typeForMe();
  await expect.poll(copies).toBe(1);
  await typeForMe();
  await page.keyboard.type(' #mine');
  await expect.poll(() => student.screen('node2')).toMatch(/#mine$/);
  expect(await copies()).toBe(1);

  await typeForMe();
  await expect.poll(() => student.screen('node2')).not.toContain('#mine');
  await expect.poll(copies).toBe(1);
});

/** Clicks a block of two lines while `command` runs on node1. */
async function askForLinesDuring(page: Page, command: string): Promise<Student> {
  const student = new Student(page);
  await student.open('en');
  await new LabColumn(page).openStep(1);
  await student.focusTerminal('node1');
  await page.keyboard.type(`echo $((6*7)); ${command}\n`);
  await expect.poll(() => student.screen('node1')).toContain('\n42');

  await page.locator('.lab-panel .command').first().getByRole('button', { name: 'Type it for me' }).click();
  return student;
}

test('several lines typed for me wait until a running command has ended, and then for Enter', async ({ page }) => {
  const student = await askForLinesDuring(page, 'read name; echo "hello $name"');

  await page.keyboard.type('world\n');
  await expect.poll(() => student.screen('node1')).toMatch(/hello world\n.*# nmcli con add [\s\S]*con up eth1$/);
  expect(await student.screen('node1')).not.toContain('successfully added');

  await page.keyboard.press('Enter');
  await expect.poll(() => student.screen('node1')).toContain('successfully activated');
});

test('lines that wait are shown, and pass vi and an ssh login by', async ({ page }) => {
  const student = await askForLinesDuring(page, 'read name; vi note; ssh -o StrictHostKeyChecking=no 192.168.122.1');
  const waiting = page.getByRole('status').filter({ hasText: 'Waiting for the prompt' });
  await expect(waiting).toContainText('nmcli con add');

  await page.keyboard.press('Enter');
  await expect(waiting.getByRole('button', { name: 'Type it here' })).toBeVisible();
  await page.keyboard.type(':q\n');
  await expect.poll(() => student.screen('node1')).toContain('password:');
  await page.keyboard.type('centos\n');
  await expect.poll(() => student.screen('node1')).toMatch(/root@host ~\]#$/);
  await expect(waiting).toBeVisible();

  await page.keyboard.type('exit\n');
  await expect.poll(() => student.screen('node1')).toMatch(/closed\.\n.*# nmcli con add [\s\S]*con up eth1$/);
  await expect(waiting).toBeHidden();
});

test('lines that wait for a command are dropped if it ends the shell', async ({ page }) => {
  const student = await askForLinesDuring(page, 'read name; exit');

  await page.keyboard.press('Enter');
  await expect.poll(() => student.screen('node1')).toContain('Enter');
  await page.keyboard.press('Enter');
  await student.waitForPrompt('node1');
  await student.type('echo done', 'node1');

  expect(await student.screen('node1')).not.toContain('nmcli');
});

test('the first lab leads a newcomer to a shorter one, and back', async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await page.getByRole('link', { name: 'your first cluster in a minute' }).click();
  await page.getByRole('link', { name: 'Switch to this lab' }).click();
  await expect(page.locator('[data-goal="together"]')).toBeVisible();
  await student.showWholeText();
  await page.getByRole('link', { name: 'Create the cluster cluster-lab' }).click();
  await page.getByRole('link', { name: 'Switch to this lab' }).click();
  await expect(new LabColumn(page).goal('network')).toBeAttached();
});

test("a guide types into targetcli's shell, and hides a solution until it is asked for", async ({ page }, info) => {
  const student = new Student(page);
  await student.open('en', { lab: 'iscsi' });
  await new LabColumn(page).openStep(1);
  const step = page.locator('.step').first();
  const buttons = step.getByRole('button', { name: 'Type it for me' });
  await expect(buttons).toHaveCount(3);

  await step.getByRole('button', { name: 'Hint: which commands?' }).press('Enter');
  await expect(buttons).toHaveCount(3);
  await step.getByRole('button', { name: 'Last hint' }).press('Enter');
  for (const [at, printed] of ['/>', 'Created fileio data', 'Created LUN 0.', 'Created LUN 2.'].entries()) {
    await buttons.nth(at).click();
    await page.keyboard.press('Enter');
    await expect.poll(() => student.screen('node4')).toContain(printed);
    await expect.poll(() => student.screen('node4')).toMatch(/[>#]$/);
  }
  await page.screenshot({ path: info.outputPath('solution.png') });
  await expect(step).toHaveAttribute('data-done', 'true');
});
