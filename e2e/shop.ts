import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { SHOP_LAB } from '../src/course/shop';
import { expandRanges, parseScript, type ScriptStep } from '../src/simulation/scripts/script';
import { Student } from './student';

const SLOW = { timeout: 180_000 };

/** The DRBD design in its stages, each of which survives more disasters. */
export const STAGES: readonly ScriptStep[][] = readFileSync(`labs/${SHOP_LAB}/solution.sh`, 'utf8')
  .split(/^# Stage: .*$/m)
  .slice(1)
  .map((stage) => expandRanges(parseScript(stage)));

/** Page object for the learner's shop, in either language. */
export class Shop {
  readonly student: Student;
  readonly panel: Locator;
  readonly survival: Locator;
  readonly tiles: Locator;
  readonly testButton: Locator;

  constructor(readonly page: Page) {
    this.student = new Student(page);
    this.panel = page.locator('.shop');
    this.survival = this.panel.locator('.shop-survival');
    this.tiles = this.panel.locator('.tile');
    this.testButton = this.panel.getByRole('button', { name: /^(Test my cluster|내 클러스터 테스트)$/ });
  }

  /** Unlike `Student.type`, this works once the terminal has begun to drop its oldest lines. */
  async enter({ machine, command }: Pick<ScriptStep, 'machine' | 'command'>): Promise<void> {
    const { page, student } = this;
    const withoutSpaces = (text: string) => text.replace(/\s/g, '');
    await student.focusTerminal(machine);

    for (const line of command.split('\n')) {
      const hasEchoed = async () => withoutSpaces(await student.screen(machine)).endsWith(withoutSpaces(line));

      await page.keyboard.insertText(line);
      await expect.poll(hasEchoed, { intervals: [10, 30, 100] }).toBe(true);
      await page.keyboard.press('Enter');
    }

    await student.waitForPrompt(machine, SLOW.timeout);
  }

  async build(steps: readonly ScriptStep[]): Promise<void> {
    for (const step of steps) await this.enter(step);
  }

  async test(): Promise<void> {
    await this.testButton.click();
    await expect(this.panel).toHaveAttribute('data-exam', 'done', SLOW);
  }
}
