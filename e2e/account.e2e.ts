import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

test('a typed fence race is compared with the split brain that it prevents', async ({ page }, info) => {
  const student = new Student(page);
  await student.open('ko', { address: './#cluster=pair', details: true });
  await student.focusTerminal('node1');
  await student.type('iptables -A INPUT -i eth1 -j DROP; iptables -A OUTPUT -o eth1 -j DROP', 'node1');
  await student.type('sleep 20', 'node1');
  await student.showTime();
  await expect(page.locator('.lanes-box > ol > li')).toContainText(['iptables', '토큰 타임아웃', 'consensus', '펜싱']);
  await expect(page.locator('.lanes [data-bar="fence-delay"]')).toHaveText('지연 5초');
  await page.screenshot({ path: info.outputPath('race.png') });

  await student.focusTerminal('node1');
  await student.type('pcs property set stonith-enabled=false', 'node1');
  await page.getByRole('button', { name: '장애 다시 일으키기' }).click();
  await expect(page.locator('[data-run=after]')).toHaveAttribute('data-tone', 'danger', { timeout: 60_000 });
  await expect(page.locator('[data-run=before]')).toContainText('node2 펜싱 성공');
  await expect(page.locator('.timeline-panel')).toContainText('나빠졌습니다');
  await page.screenshot({ path: info.outputPath('comparison.png') });
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a passed lab that loses a node shows no recovery before its fencing, and an outdated result', async ({
  page,
}, info) => {
  const student = new Student(page);
  await student.open('en', { lab: 'fence-levels', details: true });
  for (const { machine, command } of parseScript(readFileSync('labs/fence-levels/solution.sh', 'utf8'))) {
    await student.focusTerminal(machine);
    await student.type(command, machine);
  }
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  const result = page.locator('.exam-result');
  await expect(result).toHaveAttribute('data-exam', 'passed', { timeout: 180_000 });
  await expect(result.getByRole('button', { name: /^A power cut/ })).toContainText(/back in \d+ s/);
  await page.screenshot({ path: info.outputPath('passed.png') });

  await test.step('swapped outlets cost the goal its tick', async () => {
    await student.focusTerminal('node1');
    await student.type('pcs stonith update pdu-b pcmk_host_map="node1:2;node2:1"', 'node1');
    await expect(page.locator('[data-goal=fallback]')).toHaveClass(/goal-unmet/, { timeout: 60_000 });
    await page.getByRole('button', { name: /^Undo/ }).first().click();
  });

  const pullCord = async (pdu: string) => {
    await page.getByRole('button', { name: 'Power of node1' }).first().click();
    await page.getByRole('menuitem', { name: `Pull the cord to PDU ${pdu}` }).click();
  };
  await pullCord('10.0.0.21');
  await expect(page.locator('.cord.is-pulled')).toHaveCount(1);
  await expect(page.locator('.client')).toContainText('node1 answers');
  await page.screenshot({ path: info.outputPath('one-cord.png') });

  await pullCord('10.0.0.22');
  await student.focusTerminal('node2');
  await student.type('sleep 20', 'node2');
  await student.showTime();
  await expect(page.locator('.lanes-box > ol > li').last()).toHaveText(/^fencing .* so far$/);
  await expect(result).toContainText('Out of date');
  await page.screenshot({ path: info.outputPath('fencing.png') });

  await student.focusTerminal('node2');
  await student.type('sleep 70', 'node2');
  await expect(page.locator('.lanes-box > ol > li').last()).toContainText('recovery');
  await page.screenshot({ path: info.outputPath('recovered.png') });
});
