import { expect, type FrameLocator, type Page } from '@playwright/test';
import type { TestLms } from '../test/integration/lms/test-lms';
import { type PlayerWindow, startScormPlayer } from './scorm-player';

declare const window: PlayerWindow;

/** Queries a manifest with the browser's XML parser. */
export const queryManifest = (page: Page, xml: string, selector: string) =>
  page.evaluate(
    ({ xml, selector }) =>
      [...new DOMParser().parseFromString(xml, 'text/xml').querySelectorAll(`parsererror, ${selector}`)].map(
        (each) => each.getAttribute('href') ?? each.textContent,
      ),
    { xml, selector },
  );

/** Page object for a package that an LMS has launched, in English. */
export class LmsPlayer {
  /** The student's page. */
  readonly lab: FrameLocator;

  /** `cmi` is what the LMS has stored for the learner. */
  static async scorm(page: Page, lms: TestLms, cmi: Record<string, unknown>): Promise<LmsPlayer> {
    await page.goto(`${lms.address}/course.html`);
    const [href] = await queryManifest(page, lms.text('imsmanifest.xml'), 'resource');
    await page.evaluate(startScormPlayer, { cmi, href: href ?? '' });

    return new LmsPlayer(page, page.frameLocator('iframe'));
  }

  static async cmi5(page: Page, lms: TestLms): Promise<LmsPlayer> {
    await page.goto(lms.launch());
    return new LmsPlayer(page, page);
  }

  private constructor(
    private readonly page: Page,
    private readonly frame: Page | FrameLocator,
  ) {
    this.lab = frame.frameLocator('iframe');
  }

  get offer() {
    return this.frame.locator('aside');
  }

  press(name: string): Promise<void> {
    return this.frame.getByRole('button', { name }).click();
  }

  leave(): Promise<void> {
    return this.press('Hand in and leave');
  }

  type(line: string, machine = 'node1'): Promise<void> {
    return this.lab.locator(`[data-machine="${machine}"] .xterm-helper-textarea`).pressSequentially(`${line}\n`);
  }

  expectStatus(text: string | RegExp): Promise<void> {
    return expect(this.frame.locator('output')).toContainText(text, { timeout: 90_000 });
  }

  async expectError(text: string): Promise<void> {
    await this.expectStatus(text);
    await expect(this.frame.locator('output')).toHaveClass(/is-bad/);
  }

  async finishExam(): Promise<void> {
    await this.lab.getByRole('button', { name: 'Finish and grade' }).click();
    await this.lab.getByRole('button', { name: 'Grade now' }).click();
  }

  /** Hands in, and returns what the LMS has stored. */
  async finishScorm() {
    await this.leave();
    await this.expectStatus('You may close');
    expect(await this.page.evaluate(() => [window.refusals, window.API.isTerminated()])).toEqual([[], true]);

    return JSON.parse(await this.page.evaluate(() => window.API.renderCMIToJSONString())).cmi;
  }

  async setHidden(isHidden: boolean): Promise<void> {
    for (const frame of this.page.frames().slice(0, 2))
      await frame.evaluate((value) => {
        Object.defineProperty(document, 'hidden', { value, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'));
      }, isHidden);
  }
}
