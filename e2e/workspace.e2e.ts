import { expect, type Page, test } from '@playwright/test';
import { Article } from './article';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { Student } from './student';

const LAPTOP = { width: 1366, height: 768 };
const DESKTOP = { width: 1920, height: 1080 };

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' }, actionTimeout: 30_000 });

const WORDS = {
  en: {
    faults: 'Faults',
    stress: 'Stress test',
    test: 'Test my cluster',
    close: 'Close',
    giveUp: 'Give up…',
    whyOff: '“Why?” is turned off during drills',
    client: 'Client',
    share: 'Share',
    copied: 'Link copied',
    menu: 'Menu',
    handIn: 'Hand in',
  },
  ko: {
    faults: '장애',
    stress: '스트레스 테스트',
    test: '내 클러스터 테스트',
    close: '닫기',
    giveUp: '포기…',
    whyOff: '드릴 중에는 이유 설명이 꺼져 있습니다',
    client: '클라이언트',
    share: '공유',
    copied: '링크 복사됨',
    menu: '메뉴',
    handIn: '결과 제출',
  },
};

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const panelTabs = (page: Page) => page.getByRole('tab').filter({ hasNot: page.locator('.terminal-tab') });

/** The share of the lab's column, tab strip included, in which its text can be read. */
function textShare(page: Page): Promise<number> {
  return page.evaluate(() => {
    const heightOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect().height ?? 0;
    return heightOf('.lab-scroll:not([hidden] *)') / heightOf('.work');
  });
}

for (const language of ['en', 'ko'] as const) {
  test(`chapter, lab, drill, debrief and practice cluster leave nothing behind (${language})`, async ({
    page,
  }, info) => {
    const words = WORDS[language];
    const student = new Student(page);
    const shoot = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
    const expectRoomyText = async (state: string) => {
      await shoot(state);
      expect(await textShare(page), state).toBeGreaterThan(0.5);
      const footer = page.locator('.lab-panel');
      expect(await footer.evaluate((panel) => panel.scrollWidth - panel.clientWidth), state).toBe(0);
    };
    const expectOnlyThisActivity = async (...earlier: (string | RegExp)[]) => {
      await expect(panelTabs(page)).toHaveCount(0);
      await expect(page.locator('.why-body, .locked-note, .status-notice, .debrief, [data-exam]')).toHaveCount(0);
      for (const text of earlier) await expect(page.locator('.app')).not.toContainText(text);
    };

    await test.step('a chapter, with its machines', async () => {
      await student.open(language, { address: './#course=quorum', details: true });
      const machine = await new Article(page).openTerminal();
      await student.type('echo typed-in-the-chapter', machine);
      await page.locator('.article-pane-bar .quiet-button').click();
      await expect(page.locator('.hull-votes').first()).toBeVisible();
      await shoot('chapter');
    });

    await test.step('a lab', async () => {
      await page.goto('./#lab=fence-race');
      await expect(page.locator('[data-goal="devices"]')).toHaveAttribute('data-verdict', 'unmet');
      await expectOnlyThisActivity('typed-in-the-chapter');
      await expect(button(page, words.test)).toHaveCount(0);
      await student.showWholeText();
      await expect(button(page, words.test)).toHaveCount(1);
      await expectRoomyText('lab');
      await button(page, words.test).click();
      await expect(page.locator('[data-exam="failed"]')).toBeInViewport();
      await page.locator('.topology-panel .chip').first().click();
      await expect(page.locator('.why-body')).toBeVisible();
      await student.focusTerminal('node1');
      await student.type(
        'echo PCSD_SSL_CERT_SYNC_ENABLED=true >> /etc/sysconfig/pcsd; systemctl restart pcsd',
        'node1',
      );
      await expect(page.locator('.status-notice')).toBeVisible();
      await button(page, words.faults).click();
      await expect(page.locator('.fault-panel')).toBeVisible();
      await expectRoomyText('faults');
      await button(page, words.stress).click();
      await page.locator('.stress-controls .primary').click();
      await expect(page.locator('.stress-matrix')).toBeVisible();
      expect((await page.locator('.stress-panel').boundingBox())?.width).toBeGreaterThan(550);
      await expect(page.locator('.terminal-panel[data-machine="node1"]')).toBeVisible();
      await expectRoomyText('stress');
    });

    await test.step('a drill', async () => {
      await page.goto('./#drill=805596-ogb9hnv2fvb4');
      await expect(page.locator('[data-goal="service"]')).toHaveAttribute('data-verdict', 'met', { timeout: 90_000 });
      await expectOnlyThisActivity('node1', 'PCSD_SSL');
      await expect(page.locator('.card[data-kind=spare] .card-note')).toHaveText(words.client);
      await expect(page.locator('.lab-panel .prose blockquote')).toBeVisible();
      await expect(page.locator('.lab-panel h1')).toHaveCount(0);
      const subject = await page.locator('.lab-title-text').innerText();
      await expect(page.locator('.lab-panel').getByText(subject)).toHaveCount(1);
      await expectRoomyText('drill');
      await button(page, words.share).click();
      await expect(button(page, words.copied)).toBeVisible();
      await expect(button(page, words.share)).toBeVisible();
      await page.locator('.topology-panel .chip').first().click();
      await expect(page.locator('.locked-note')).toContainText(words.whyOff);
      await page.locator('[data-goal] .quiet-button:visible').first().click();
      await expect(page.locator('.hints')).toBeInViewport();
      await page.locator('.help-pane').getByRole('button', { name: words.close }).click();
      await expectRoomyText('hint');
    });

    await test.step('its debrief', async () => {
      await button(page, words.giveUp).click();
      await page.getByRole('dialog').locator('.primary').click();
      await expect(page.locator('.help-pane:has(.debrief) h2')).toBeInViewport({ timeout: 90_000 });
      await expect(panelTabs(page)).toHaveCount(0);
      await expectRoomyText('debrief');
      expect(await accessibilityProblems(page)).toEqual([]);
    });

    await test.step('a practice cluster', async () => {
      await page.goto('./#cluster=trio');
      await expect(page.locator('.card[data-machine="node3"]')).toHaveAttribute('data-state', 'member');
      await student.waitForPrompt('node1');
      await expectOnlyThisActivity('rack1', 'library', 'typed-in-the-chapter', 'PCSD_SSL');
      await expectRoomyText('practice');
      await student.focusTerminal('node1');
      await student.type('echo typed-on-three-nodes', 'node1');
      await page.goto('./#cluster=pair');
      await expect.poll(() => student.screen('node1')).not.toContain('typed-on-three-nodes');
      await button(page, words.faults).click();
      await page.setViewportSize(DESKTOP);
      await expect(page.locator('.fault-panel')).toBeVisible();
      await expectRoomyText('practice-wide');
    });
  });
}

test(
  'the first lab leads step by step, from a top bar of ten controls',
  { tag: '@everyday' },
  async ({ page }, info) => {
    const student = new Student(page);
    await student.open('en', { lab: 'first-cluster' });
    const steps = page.locator('.step');
    await expect(new LabColumn(page).goal('together')).toHaveAttribute('data-verdict', 'unmet');
    expect(await page.locator('.top-bar :is(a, button, input, select)').count()).toBeLessThanOrEqual(10);
    expect(await page.locator('.lab-panel :is(a, button, input, summary):visible').count()).toBeLessThanOrEqual(6);
    await expect(page.locator('.app')).not.toContainText(/\bexam\b/i);
    await page.screenshot({ path: info.outputPath('start.png') });

    await steps.nth(0).getByRole('button', { name: 'Type it for me' }).press('Enter');
    await expect.poll(() => student.screen('node1')).toContain('--wait=90');
    await page.keyboard.press('Enter');
    await expect(steps.nth(0)).toHaveAttribute('data-done', 'true');
    await expect(page.locator('[data-machine="node1"] .xterm-helper-textarea')).toBeFocused();
    await new LabColumn(page).nextButton.click();
    await expect(steps.nth(1).getByRole('heading')).toBeFocused();
    await expect(steps.nth(0).locator('.command')).toBeHidden();
    await expect(steps.nth(1).locator('.command')).toBeInViewport({ ratio: 1 });
    await page.screenshot({ path: info.outputPath('second.png') });

    await test.step('a step that is done stays open, with its explanation', async () => {
      await student.focusTerminal('node1');
      await student.type('pcs property set stonith-enabled=false', 'node1');
      await student.type('pcs resource create address IPaddr2 ip=192.168.90.200 --wait', 'node1');
      await expect(steps.nth(1)).toHaveAttribute('data-done', 'true');
      await expect(steps.nth(1)).toHaveAttribute('aria-current', 'step');
    });

    await test.step('undo says what it undid', async () => {
      await button(page, 'Undo').click();
      await expect.poll(() => student.screen('node1')).toContain('Undone (node1# pcs resource create address');
    });

    await test.step('class features wait for a class link', async () => {
      const handIn = page.getByRole('menuitem', { name: 'Hand in' });
      await button(page, 'Menu').click();
      await expect(page.getByRole('menuitem', { name: 'Browser' })).toBeVisible();
      await expect(handIn).toHaveCount(0);
      await page.keyboard.press('Escape');
      await page.goto('./#lab=first-cluster&class');
      await button(page, 'Menu').click();
      await page.screenshot({ path: info.outputPath('menu.png') });
      await handIn.click();
      await expect(page.locator('.hand-in')).toBeVisible();
    });
  },
);

test('a command for several nodes is one block', async ({ page }, info) => {
  const student = new Student(page);
  await student.open('ko', { lab: 'cluster-lab' });
  await new LabColumn(page).openStep(1);
  const block = page.locator('.step').first().locator('.command');
  await expect(block).toHaveCount(1);
  await page.screenshot({ path: info.outputPath('block.png') });
  for (const [machine, address] of [
    ['node1', '110'],
    ['node2', '120'],
  ] as const) {
    await expect(block.getByRole('button', { name: machine, exact: true })).toHaveAttribute('aria-pressed', 'true');
    await block.locator('.quiet-button').last().click();
    await expect.poll(() => student.screen(machine)).toContain(`192.168.90.${address}/24`);
  }
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a layout and the panel links of an earlier release still open', async ({ page }) => {
  const tab = (id: string, component = 'extra') => ({ type: 'tab', id, name: id, component });
  const tabSet = (children: object[], more = {}) => ({ type: 'tabset', children, ...more });
  const piled = [tab('lab', 'lab'), ...['hand-in', 'debrief', 'faults', 'stress'].map((id) => tab(id))];
  const terminal = { ...tab('terminal:node1', 'terminal'), config: { machine: 'node1' } };
  const children = [
    tabSet(piled, { selected: 4 }),
    tabSet([terminal], { id: 'terminals' }),
    tabSet([tab('picture', 'picture')]),
  ];
  const state = { language: 'en', preset: 'student', layouts: { student: { layout: { type: 'row', children } } } };
  await page.addInitScript(
    (text) => localStorage.setItem('quorate.settings', text),
    JSON.stringify({ state, version: 1 }),
  );
  await new Student(page).open('en');
  await expect(panelTabs(page)).toHaveText(['Lab', 'Hand in', 'Faults']);
  await page.goto('./#lab=first-cluster');
  await expect(panelTabs(page)).toHaveCount(0);
  await expect(page.locator('.lab-title')).toBeVisible();
  const widths = await page
    .locator('.flexlayout__tabset:not(.terminal-area *)')
    .evaluateAll((sets) => sets.map((set) => set.clientWidth));
  expect(Math.max(...widths) - Math.min(...widths), 'the columns are equal, as they were stored').toBeLessThan(3);

  const links = {
    'lab=fence-race&stress': '.stress-panel',
    faults: '.fault-panel',
    support: '.support',
    'hand-in': '.hand-in',
    follow: '.follow',
    browser: '[aria-label="Browser"]',
    debrief: '.lab-panel',
  };
  for (const [link, panel] of Object.entries(links)) {
    await page.goto(`./#${link}`);
    await expect(page.locator(panel).first(), link).toBeVisible();
    await expect(
      page.getByRole('tab', { name: 'Lab', exact: true }).or(page.locator('.lab-title:visible')).first(),
    ).toBeInViewport({ ratio: 1 });
  }
});
