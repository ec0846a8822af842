import { type Browser, expect, type Locator, type Page } from '@playwright/test';
import { LabColumn } from './lab-column';

export type Language = 'ko' | 'en';

const KEYS_MAX = 24;

/** Page object for the student page. */
export class Student {
  constructor(readonly page: Page) {}

  /** Opens the page in a language and waits for the first prompt. */
  async open(
    language: Language = 'ko',
    options: { theme?: 'light' | 'dark'; lab?: string; machine?: string; address?: string; details?: boolean } = {},
  ): Promise<void> {
    await this.chooseSettings(language, options.theme, options.details);
    await this.page.goto(options.address ?? (options.lab ? `./#lab=${options.lab}` : './'));
    await this.waitForPrompt(options.machine ?? 'node1');
  }

  /** Sets what the page starts with, unless the profile has settings already. */
  async chooseSettings(language: Language, theme: 'light' | 'dark' = 'light', hasDetails = false): Promise<void> {
    const settings = {
      language,
      theme,
      fontSize: 14,
      screenReader: false,
      hasDetails,
    };
    await this.page.addInitScript((state) => {
      if (localStorage.getItem('quorate.settings') === null)
        localStorage.setItem('quorate.settings', JSON.stringify({ state, version: 1 }));
    }, settings);
  }

  screen(machine: string, number = 1): Promise<string> {
    return this.page.evaluate((name) => window.quorate?.screen(...name) ?? '', [machine, number] as const);
  }

  /** The width in characters of the first terminal in sight. */
  columns(): Promise<number> {
    return this.page
      .locator('.terminal-panel:visible')
      .first()
      .evaluate((panel) => {
        // The field that takes the keys is one cell large.
        const cell = panel.querySelector<HTMLElement>('.xterm-helper-textarea')?.style.width ?? '';
        return Math.round((panel.querySelector('.xterm-screen')?.clientWidth ?? 0) / Number.parseFloat(cell));
      });
  }

  /** Waits until the machine's terminal ends with a prompt. */
  async waitForPrompt(machine: string, timeout = 30_000): Promise<void> {
    await expect
      .poll(async () => lastLine(await this.screen(machine)), { timeout, intervals: [30, 60, 120, 250] })
      .toMatch(/[#$]$/);
  }

  /** Brings a machine's terminal to the front, focuses it and waits for its prompt. */
  async focusTerminal(machine: string): Promise<void> {
    const panel = this.page.locator(`.terminal-panel[data-machine="${machine}"]`);
    if (!(await panel.isVisible())) await this.page.getByRole('tab', { name: new RegExp(`\\b${machine}\\b`) }).click();
    await panel.locator('.xterm-helper-textarea').focus();
    await this.waitForPrompt(machine);
  }

  /** Types a line and Enter, waits for the next prompt and returns the new output. */
  async type(line: string, machine: string, timeout = 60_000): Promise<string> {
    const before = await this.screen(machine);
    // Every key costs a round trip and a frame, so a long line is inserted at once.
    await (line.length > KEYS_MAX ? this.page.keyboard.insertText(line) : this.page.keyboard.type(line));
    await this.page.keyboard.press('Enter');
    const prompts = countPrompts(before);
    await expect
      .poll(
        async () => {
          const now = await this.screen(machine);
          return countPrompts(now) > prompts && /[#$]$/.test(lastLine(now));
        },
        { timeout, intervals: [20, 40, 80, 160, 250] },
      )
      .toBe(true);
    return (await this.screen(machine)).slice(before.length);
  }

  /** Takes the work over from another tab, on the English page. */
  async workHere(): Promise<void> {
    await this.page.getByRole('button', { name: 'Work here' }).click();
    await expect(this.page.getByRole('dialog', { name: 'Quorate is open in another tab' })).toBeHidden();
    await this.waitUntilSaved();
  }

  async waitUntilSaved(): Promise<void> {
    await expect(this.page.locator('.status-line')).toContainText(/Saved|저장됨/, { timeout: 60_000 });
  }

  /** Switches the topology to its details, which the browser then remembers. */
  async showDetails(): Promise<void> {
    const button = this.page.locator('.details-switch');
    if ((await button.getAttribute('aria-pressed')) === 'false') await button.click();
  }

  /** Opens the menu of the English page, and returns one of its items. */
  async menuItem(name: string): Promise<Locator> {
    await this.page.getByRole('button', { name: 'Menu', exact: true }).click();
    return this.page.getByRole('menuitem', { name });
  }

  /** The text of the menu's dialog about the versions and the offline copy. */
  async about(): Promise<string> {
    const { page } = this;
    await page.getByRole('button', { name: /^(Menu|메뉴)$/ }).click();
    await page.getByRole('menuitem', { name: /^(About Quorate|Quorate 정보)/ }).click();
    const text = await page.getByRole('dialog').innerText();
    await page.keyboard.press('Escape');
    return text;
  }

  /** Opens a lab from the course page, where most units are folded. */
  async chooseLab(id: string): Promise<void> {
    await this.page.locator('.catalogue-unfold').getByRole('checkbox').check();
    await this.page.locator(`.catalogue-row[href="#lab=${id}"]`).click();
  }

  /** Brings up the strip of time and opens the timeline. */
  async showTime(): Promise<void> {
    const { page } = this;
    await page.getByRole('button', { name: /^(Menu|메뉴)$/ }).click();
    const item = page.getByRole('menuitemradio', { name: /^(Time controls|시간 조작)/ });
    await ((await item.isChecked()) ? page.keyboard.press('Escape') : item.click());
    const tab = page.getByRole('tab', { name: /^(Timeline|타임라인)$/ });
    if (await tab.isVisible()) await tab.click();
    await expect(page.locator('.timeline-panel')).toBeVisible();
  }

  /** Drags the timeline's playhead to a fraction of the whole duration. */
  async scrub(shareRun: number): Promise<void> {
    await this.showTime();
    const { mouse } = this.page;
    const lanes = this.page.getByRole('slider', { name: 'Moment shown' });
    // Zooms out of the latest incident.
    await lanes.press('0');
    const box = await lanes.boundingBox();
    if (!box) throw new Error('there are no lanes');
    await mouse.move(box.x + box.width - 12, box.y + 8);
    await mouse.down();
    await mouse.move(box.x + 50 + (box.width - 60) * shareRun, box.y + 8, { steps: 4 });
    await mouse.up();
  }

  /** Opens the run's link in a fresh browser profile and checks that the world has the same fingerprint. */
  async shareRun(browser: Browser): Promise<Student> {
    const { page } = this;
    await this.showTime();
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Copy link' }).click();
    const status = page.locator('output.timeline-status');
    await expect(status).toContainText('Checksum');
    const fingerprint = (await status.textContent())?.match(/[0-9a-f]{16}/)?.[0] ?? 'none';
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const profile = await browser.newContext({ baseURL: page.url().replace(/#.*/, ''), viewport: page.viewportSize() });
    const other = new Student(await profile.newPage());
    await other.open('en', { address: link });
    await expect(other.page.locator('output.timeline-status')).toContainText(
      `Replayed exactly. Checksum ${fingerprint}`,
    );
    return other;
  }

  /** The license notices, opened from the menu of the English page. */
  async licenses(): Promise<string> {
    const opened = this.page.context().waitForEvent('page');
    await this.page.getByRole('button', { name: 'Menu', exact: true }).click();
    await this.page.getByRole('menuitem', { name: 'Licenses' }).click();
    return (await opened).locator('pre').innerText();
  }

  /** Chooses the mode in the menu of the lab's title, on the English page. */
  async chooseMode(mode: 'Guided' | 'Challenge'): Promise<void> {
    await this.page.locator('.lab-title').click();
    const item = this.page.getByRole('menuitemradio', { name: 'Challenge' });
    if ((await item.isChecked()) === (mode === 'Challenge')) await this.page.keyboard.press('Escape');
    else await item.click();
  }

  /** Shows all steps of the lab at once, and with them the button of its test. */
  async showWholeText(): Promise<void> {
    await new LabColumn(this.page).showWholeText();
  }

  verdict(goal: string): Promise<string | null> {
    return this.page.locator(`[data-goal="${goal}"]`).getAttribute('data-verdict');
  }

  async waitForGoals(timeout = 60_000): Promise<void> {
    await expect
      .poll(() => this.page.locator('[data-goal][data-verdict="met"]').count(), { timeout })
      .toBe(await this.page.locator('[data-goal]').count());
  }
}

const lastLine = (screen: string): string => screen.split('\n').at(-1)?.trimEnd() ?? '';

const countPrompts = (screen: string): number => screen.match(/^\[?\w+@[\w.-]+ ?[^\n]*[#$]( |$)/gm)?.length ?? 0;
