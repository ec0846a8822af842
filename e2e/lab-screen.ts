import { expect, type Page, test } from '@playwright/test';
import { LabColumn } from './lab-column';
import { layoutProblems, stageProblems } from './layout-problems';
import { illegibleTexts } from './legibility';
import { Student } from './student';

/** The parts of the screen whose sizes are measured. Of several selectors, the first that shows counts. */
const PARTS = {
  lab: '.lab-panel',
  step: '.lab-scroll :is(h1, h2, h3, p):not([hidden] *, :empty)',
  commandWords: '#lab-text .command-line > span',
  stage: '.topology-panel',
  pictures: ['.diagram-box', '.topology-box'],
  table: ':is(.diagram, ul)',
  refusal: '.refusal',
};

export const TEST_MS = 240_000;

/** Page object for how a lab fills the screen. The tests of layout and legibility know the picture only through it. */
export class LabScreen {
  readonly student: Student;

  constructor(readonly page: Page) {
    this.student = new Student(page);
  }

  readonly part = (name: 'lab' | 'refusal') => this.page.locator(PARTS[name]);
  readonly picture = () => this.page.locator('.topology-box');
  readonly machines = () => this.page.locator('.card');
  readonly plugs = () => this.page.locator('.plug');
  readonly tableRows = () => this.page.locator(`${PARTS.table} tbody tr`);
  readonly timeStrip = () => this.page.locator('.scrubber');
  readonly timeline = () => this.page.locator('.timeline-panel');
  readonly subjectButtons = () => this.page.locator('.stage-bar [data-subject]');
  readonly resource = (id: string) => this.page.locator(`.topology [data-resource^=${id}]`);
  /** The arrow of a fencing, or the bolt that it leaves. */
  readonly fencing = () => this.page.locator('.shot, .emblem .glyph-bolt').first();
  readonly headline = (tone?: 'good') => this.page.locator(tone ? `.topology-head.tone-${tone}` : '.topology-head');

  subject(name: string) {
    return this.page.locator(name === 'cluster' ? '.drawing' : `.topology[data-subject=${name}]`);
  }

  holderOf(resource: string): Promise<string | null> {
    return this.page.locator(`.chip[data-resource=${resource}][data-state=started]`).getAttribute('data-machine');
  }

  async goTo(lab: string): Promise<void> {
    await this.page.goto(`./#lab=${lab}`);
    await expect.poll(() => this.page.evaluate(() => history.state?.lab)).toBe(lab);
    await expect(this.page.locator(PARTS.step).first()).toBeVisible();
    await new LabColumn(this.page).showStep();
  }

  /** A command may have several lines. */
  async run(machine: string, command: string): Promise<string> {
    await this.student.focusTerminal(machine);

    const lines = command.split('\n');
    for (const line of lines.slice(0, -1)) {
      await this.page.keyboard.insertText(line);
      await this.page.keyboard.press('Enter');
    }
    return this.student.type(lines.at(-1) ?? '', machine);
  }

  async cutPower(machine: string): Promise<void> {
    await this.page.getByRole('button', { name: `Power of ${machine}`, exact: true }).click();
    await this.page.getByRole('menuitem', { name: 'Cut the power' }).click();
  }

  async hideTime(): Promise<void> {
    await this.page.getByRole('button', { name: 'Menu', exact: true }).click();
    await this.page.getByRole('menuitemradio', { name: /^Time controls/, checked: true }).click();
  }

  async runTest(result: 'failed' | 'passed'): Promise<void> {
    await new LabColumn(this.page).testButton.click();
    await expect(this.page.locator('.exam-result')).toHaveAttribute('data-exam', result, { timeout: TEST_MS });
  }

  async switchLanguage(): Promise<void> {
    await this.page.getByRole('button', { name: /^(Language|언어): / }).click();
    await this.page.getByRole('menuitemradio', { checked: false }).click();
  }

  /** Leaves the page in the other language. */
  async inBothLanguages(check: () => Promise<void>): Promise<void> {
    await check();
    await this.switchLanguage();
    await check();
  }

  /** Shows the picture's details during a check, and then its overview again. */
  async withDetails(check: () => Promise<void>): Promise<void> {
    await this.student.showDetails();
    // A subject that is still loading is empty, and would fit anywhere.
    await expect(this.page.locator('.subject-picture[aria-busy=true], .topology:empty')).toHaveCount(0);
    await check();
    await this.page.locator('.details-switch').click();
  }

  async showCluster(): Promise<void> {
    await this.withDetails(() => this.subjectButtons().first().click());
  }

  expectLayout(state: string): Promise<void> {
    return this.#expectNone(state, () => this.page.evaluate(layoutProblems, PARTS));
  }

  expectStageFit(state: string): Promise<void> {
    return this.#expectNone(state, () => this.page.evaluate(stageProblems, PARTS));
  }

  expectLegible(state: string): Promise<void> {
    return this.#expectNone(state, () => illegibleTexts(this.page));
  }

  /** Checks the overview and every subject in both languages, and leaves the page as it was. */
  async expectSubjectsLegible(state: string): Promise<void> {
    await this.inBothLanguages(async () => {
      await this.expectLegible(`${state}-overview`);
      await this.withDetails(() => this.#expectEachSubjectLegible(state));
    });
    await this.switchLanguage();
  }

  async #expectEachSubjectLegible(state: string): Promise<void> {
    const buttons = this.subjectButtons();
    await expect(buttons.and(this.page.locator('[data-subject=fencing]'))).toBeVisible();
    const chosen = await buttons.evaluateAll((all) => all.findIndex((each) => each.ariaPressed === 'true'));

    for (const button of await buttons.all()) {
      await button.click();
      await expect(this.page.locator('.subject-picture[aria-busy=true], .topology:empty')).toHaveCount(0);
      await this.expectLegible(`${state}-${await button.getAttribute('data-subject')}`);
    }
    await buttons.nth(chosen).click();
  }

  /** A failure doesn't end the test, so that one run lists all that is wrong. */
  async #expectNone(state: string, problems: () => Promise<string[]>): Promise<void> {
    const name = `${state}-${await this.page.locator('html').getAttribute('lang')}`;
    await expect.configure({ soft: true }).poll(problems, { message: name, timeout: 10_000 }).toEqual([]);

    if (process.env.SCREENSHOTS) await this.page.screenshot({ path: test.info().outputPath(`${name}.png`) });
  }
}
