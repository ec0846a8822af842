import { readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { gzipSync } from 'fflate';
import { dummy, ran, testCib } from '../src/pacemaker/scheduler/testcib';
import { writeArchive } from '../src/programs/text/archive/format';
import { formatXml } from '../src/xml/format';
import { axeOf } from './axe';
import { drop } from './drop';
import { Student } from './student';

const REAL_REPORT = 'test/recordings/troubles/reports/failed-stop/failed-stop.tar.bz2';
const TOP_BAR = { x: 600, y: 12 };

test.use({ viewport: { width: 1366, height: 768 } });

async function expectAccessible(page: Page, part: string): Promise<void> {
  expect((await axeOf(page).include(part).analyze()).violations).toEqual([]);
}

async function dropOnTerminal(page: Page, path: string): Promise<void> {
  const box = await page.locator('.terminal-panel[data-machine="node1"]').boundingBox();
  await drop(page, path, { x: (box?.x ?? 0) + 100, y: (box?.y ?? 0) + 100 });
}

test(
  'files leave and enter a terminal, and the simulator’s report opens as an incident',
  { tag: '@everyday' },
  async ({ page }, info) => {
    const student = new Student(page);
    await student.open('en', { address: './#cluster=pair' });
    await expect(page.locator('.card[data-state="member"]')).toHaveCount(2);
    await student.focusTerminal('node1');
    await student.type(
      "mkdir -m 700 .ssh; ssh-keygen -qN '' -f .ssh/id_rsa; cp .ssh/{id_rsa.pub,authorized_keys}; echo StrictHostKeyChecking no >.ssh/config",
      'node1',
    );
    await student.type(
      `from=$(date '+%F %T'); sleep 15; logger '<img src=x onerror=alert(1)> password=hunter22'; pcs stonith fence node2 --off; sleep 30; pcs cluster report --from "$from" r; mv r.tar.* report.tar; cp "$(ls -t /var/lib/pacemaker/pengine/*.bz2 | head -1)" input.bz2`,
      'node1',
    );
    const save = async (name: string) => {
      await page.keyboard.press('Shift+F10');
      await page.getByRole('menuitem', { name: 'Download a file…' }).click();
      const file = page.getByRole('dialog').getByRole('button', { name });
      await file.waitFor();
      await expectAccessible(page, 'dialog');
      const [download] = await Promise.all([page.waitForEvent('download'), file.click()]);
      await download.saveAs(info.outputPath(name));
      return info.outputPath(name);
    };
    const [report, input] = [await save('report.tar'), await save('input.bz2')];

    await student.type('cd /tmp', 'node1');
    await dropOnTerminal(page, input);
    await expect(page.locator('.transfer-notice')).toContainText('Uploaded node1:/tmp/input.bz2');
    expect(await student.type('cmp input.bz2 ~/input.bz2 && crm_simulate -x input.bz2', 'node1')).toContain(
      'Node List',
    );
    writeFileSync(input, 'other');
    await page.keyboard.press('Shift+F10');
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('menuitem', { name: 'Upload a file…' }).click(),
    ]);
    await chooser.setFiles(input);
    await page.getByRole('button', { name: 'Replace', exact: true }).click();
    await expect(page.locator('.transfer-notice')).toBeVisible();

    await drop(page, report, TOP_BAR);
    await expect(page.locator('.incident-summary')).toContainText('node2 was fenced because that was requested');
    await page.getByRole('searchbox').fill('onerror');
    await expect(page.locator('.incident-lines li')).toHaveText([/<img src=x onerror=alert\(1\)> password=\*{4}$/]);
    await expectAccessible(page, '.incident');

    writeFileSync(report, readFileSync(report).subarray(0, 2000));
    await drop(page, report);
    await expect(page.getByRole('alert')).toContainText('report.tar is damaged');
    await page.keyboard.press('Escape');
    await expect(page.locator('.incident-summary')).toContainText('node2 was fenced');

    await page.reload();
    await page.getByRole('button', { name: /^Terminal/ }).click();
    await student.focusTerminal('node1');
    expect(await student.type('cat /tmp/input.bz2; echo', 'node1')).toContain('other');

    const download = await student.menuItem('Download a backup');
    const [backup] = await Promise.all([page.waitForEvent('download'), download.click()]);
    await backup.saveAs(info.outputPath(backup.suggestedFilename()));
    await student.focusTerminal('node1');
    await student.type('rm -f /tmp/input.bz2', 'node1');
    await drop(page, info.outputPath(backup.suggestedFilename()), TOP_BAR);
    await expect.poll(() => student.screen('node1')).toContain('restored');
    await student.focusTerminal('node1');
    expect(await student.type('cat /tmp/input.bz2; echo', 'node1')).toContain('other');
  },
);

test('a real report tells why node2 was fenced, in Korean', async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('quorate.settings', JSON.stringify({ state: { language: 'ko' }, version: 1 })),
  );
  const sent: string[] = [];
  page.on('request', (request) => request.method() !== 'GET' && sent.push(request.url()));
  await page.goto('./#sandbox');
  await page.getByRole('link', { name: /장애 기록 열기/ }).click();
  await page.getByRole('button', { name: '파일 선택' }).waitFor();
  await expectAccessible(page, 'main');
  await page.locator('input[type=file]').setInputFiles(REAL_REPORT);
  await expect(page.locator('.incident-summary')).toContainText(
    'node2는 ledger 리소스의 stop 작업이 타임아웃(10초)을 초과했기 때문에 펜싱되었습니다.',
  );
  await expect(page.locator('.incident .card[data-machine="node2"]')).toHaveAttribute('data-state', 'unclean');
  await expect(page.locator('.incident-lines [data-cited]').first()).toBeInViewport();
  await expect(page.locator('.incident-lines .is-current', { hasText: 'Timed Out after 10s' })).toHaveCount(1);
  await expectAccessible(page, '.incident');

  const summary = page.locator('.incident-summary');
  await summary.getByText('ledger 리소스가 중단되었습니다').click();
  await summary.getByRole('button', { name: /Result of start operation for ledger/ }).click();
  await expect(page.locator('.incident-lines [data-cited]')).toContainText(
    'Result of start operation for ledger on node3',
  );
  await summary.getByRole('button', { name: 'Markdown으로 복사' }).click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^# 장애 보고서: shop\n/);

  await page
    .locator('.incident-events')
    .getByRole('button', { name: /펜싱되었습니다/ })
    .click();
  await page.getByRole('button', { name: '이전 입력' }).click();
  await page.getByRole('button', { name: '이유: front' }).click();
  await expect(page.locator('.why-scores')).toContainText('location-books-node3.example.com-50');
  await page.getByRole('button', { name: /10s → 60s/ }).click();
  await expect(page.getByRole('combobox', { name: '스케줄러 입력' })).toHaveAttribute('title', /pe-input-7/);
  await expect(
    page.locator('.incident-lines li', { hasText: 'saving inputs in' }).filter({ hasText: 'input-7' }),
  ).toBeInViewport();
  expect(sent).toEqual([]);
});

test('2,000 inputs open with progress and can be cancelled, and a file past a limit is refused', async ({
  page,
}, info) => {
  const cib = formatXml(testCib({ resources: dummy('a'), history: { node1: ran('a', 'start') } }));
  const owner = { kind: 'file', mode: 0o600, uid: 0, gid: 0, user: '', group: '', time: 0, target: '' } as const;
  const inputs = Array.from({ length: 2_000 }, (_, at) => ({
    ...owner,
    name: `pengine/pe-input-${at}`,
    content: Buffer.from(cib.replace('<cib ', `<cib execution-date="${1_710_000_000 + at}" `)),
  }));
  const [report, large] = [info.outputPath('inputs.tar'), info.outputPath('large.log.gz')];
  writeFileSync(report, writeArchive(inputs));
  const part = gzipSync(
    Buffer.from(Array.from({ length: 40_000 }, (_, at) => `Dec 25 11:40:00 node1 app[${at}]: a line\n`).join('')),
  );
  writeFileSync(large, Buffer.concat(Array.from({ length: 220 }, () => part)));

  await page.addInitScript(() =>
    localStorage.setItem('quorate.settings', JSON.stringify({ state: { language: 'en' }, version: 1 })),
  );
  await page.goto('./#incident');
  const choose = (path: string) => page.locator('input[type=file]').setInputFiles(path);
  await choose(report);
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(page.locator('.incident')).toBeHidden();

  await choose(report);
  await page.waitForFunction(() => (document.querySelector('progress')?.value ?? 0) > 0);
  await expect(page.locator('.incident-head')).toContainText('2000 inputs', { timeout: 120_000 });

  await choose(large);
  await expect(page.getByRole('alert')).toContainText('large.log.gz unpacks to more than the limit');
});
