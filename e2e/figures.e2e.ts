import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { parse } from 'yaml';
import { isCorrectAnswer } from '../src/course/answers';
import { hasPicture, stopsOf } from '../src/course/figures';
import { chapterSchema, contentsSchema, type Explainer } from '../src/course/schema';
import { Article } from './article';
import { accessibilityProblems } from './axe';
import { type Drawing, drawingOf, lookDifferent } from './blur';
import { Embedded, test } from './embed';
import { wordsInSight } from './glance';
import { type Language, Student } from './student';

const WORDS_MAX = 40;
/** A figure's first run has to build its cluster. */
const BUILD_TIMEOUT = { timeout: 60_000 };
/** Where two settings end alike, they are compared at so many moments of their runs. */
const MOMENTS = 12;

const read = (file: string): unknown => parse(readFileSync(`content/course/${file}.yaml`, 'utf8'));
const contents = contentsSchema.parse(read('contents'));

const figuresOf = (chapter: string) => chapterSchema.parse(read(`chapters/${chapter}`)).explainers.filter(hasPicture);

/** A figure with the text around it. */
class Experiment {
  readonly figure: Locator;
  readonly result: Locator;
  readonly time: Locator;
  readonly knob: Locator;

  constructor(readonly root: Locator) {
    this.figure = root.locator('[data-figure]');
    this.result = root.locator('[data-result]');
    this.time = this.figure.getByRole('slider', { name: /^(Time|시간)$/ });
    this.knob = this.figure
      .getByRole('slider', { name: /^(?!(Time|시간)$)/ })
      .or(this.figure.getByRole('radio', { checked: true }));
  }

  static of(page: Page, id: string): Experiment {
    return new Experiment(page.locator(`[data-question-id="${id}"]`));
  }

  button(name: string): Locator {
    return this.root.getByRole('button', { name, exact: true });
  }

  /** Scrolls to it, and waits for the run of its setting. */
  async lookAt(): Promise<void> {
    await this.figure.evaluate((figure) => figure.scrollIntoView({ block: 'center' }));
    await expect(this.figure).toHaveAttribute('data-in-sight', 'true');
    await expect(this.figure).toHaveAttribute('aria-busy', 'false', BUILD_TIMEOUT);
    await expect(this.figure.locator('.drawing').first()).toBeVisible();
  }

  /** Turns the knob to a stop, counted from 0, and waits for its run. */
  async turnTo(stop: number): Promise<void> {
    const choices = this.figure.getByRole('radio');

    if ((await choices.count()) > 0) await choices.nth(stop).check();
    else if ((await this.knob.getAttribute('type')) === 'range') await this.knob.fill(String(stop));
    else for (const key of ['Home', ...Array<string>(stop).fill('ArrowRight')]) await this.knob.press(key);

    await this.lookAt();
  }

  /** Shows the moment after this share of the run. */
  async seek(share: number): Promise<void> {
    const duration = Number(await this.time.getAttribute('max'));
    await this.time.fill(String(Math.round(share * duration)));
  }

  async predict(nodes: string[], check = 'Check'): Promise<void> {
    for (const node of nodes) await this.button(node).click();
    await this.button(check).click();
  }
}

async function openChapter(page: Page, chapter: string, language: Language = 'en'): Promise<void> {
  await new Student(page).chooseSettings(language);
  await page.goto(`./#course=${chapter}`);
}

/** Figures whose question has been passed ask nothing. */
async function passEarlier(page: Page, ids: readonly string[]): Promise<void> {
  const cards = Object.fromEntries(ids.map((id) => [id, { streak: 1, due: 4e12, turn: 1, passed: true }]));
  await page.addInitScript((stored) => localStorage.setItem('quorate.course', stored), JSON.stringify({ cards }));
}

test('in Korean and by keyboard: a prediction, playback, another setting, and time', { tag: '@everyday' }, async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openChapter(page, 'first-cluster', 'ko');
  const forming = Experiment.of(page, 'forming');
  await forming.lookAt();
  await expect(forming.time).toBeHidden();
  const { height } = (await forming.root.boundingBox()) ?? {};

  await forming.knob.focus();
  for (const key of ['Tab', 'Tab', 'Space', 'Tab', 'Space', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(forming.result).toContainText('node2, node3 정답입니다.');
  await expect(forming.result).toBeFocused();
  await expect.poll(async () => Number(await forming.time.inputValue())).toBeGreaterThan(1000);

  await forming.time.press('Home');
  await forming.time.press('ArrowRight');
  const moment = await forming.time.inputValue();
  await forming.knob.press('ArrowLeft');
  await forming.lookAt();
  await expect(forming.time).toHaveValue(moment);
  await expect(forming.result).toContainText('끝까지 재생하면');

  await forming.time.press('End');
  await expect(forming.result).toContainText('쿼럼이 있는 노드');
  await expect(forming.figure.getByRole('status')).not.toBeEmpty();
  expect((await forming.root.boundingBox())?.height).toBe(height);
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a screen reader is told the lanes of a setting, unless it is to be predicted', async ({ page }) => {
  await openChapter(page, 'stonith');
  const experiment = new Experiment(page.locator('.chapter-figure').first());
  const lanes = experiment.figure.getByRole('img', { name: /; service: / });
  await experiment.lookAt();
  await expect(experiment.figure.locator('svg text', { hasText: 'service' })).toBeVisible();
  await expect(lanes).toHaveCount(0);

  await experiment.button('Skip').click();
  await expect(lanes).toHaveAccessibleName(/left cleanly from [\d.]+ s.*; service: .*on node2 from/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a skipped prediction stays covered, and taps turn the knob and move time', async ({ page }) => {
    await openChapter(page, 'first-cluster');
    const forming = Experiment.of(page, 'forming');
    await forming.lookAt();
    const asked = await forming.figure
      .getByRole('radio')
      .evaluateAll((all) => all.findIndex((each) => each.matches(':checked')));

    // With reduced motion, the end is shown at once.
    await forming.button('Skip').tap();
    await expect(forming.result).toContainText('node1, node2, node3');

    await forming.time.tap();
    expect(Number(await forming.time.inputValue())).toBeLessThan(20_000);

    await forming.figure.getByRole('radio').nth(asked).tap();
    await expect(forming.button('Skip')).toBeVisible();
    await expect(forming.time).toBeHidden();
    expect(await forming.figure.evaluate((figure) => figure.getBoundingClientRect().right)).toBeLessThanOrEqual(390);
  });
});

test('the terminal goes on from the moment shown, in a cluster of its own', async ({ page }) => {
  const student = new Student(page);
  const article = new Article(page);
  await passEarlier(page, ['fence-first']);
  await student.open('en', { address: './#cluster=trio' });
  await student.focusTerminal('node1');
  await student.type('touch my-work', 'node1');

  await page.goto('./#course=fencing');
  const fencing = Experiment.of(page, 'fence-first');
  await fencing.lookAt();
  await fencing.time.press('End');
  await fencing.button('Open in the terminal').click();

  await expect(article.pane.locator('.terminal-panel')).toHaveAttribute('data-machine', 'node2', BUILD_TIMEOUT);
  await student.focusTerminal('node2');
  expect(await student.type('pcs resource; pcs stonith history', 'node2')).toMatch(
    /Started\s+node2.*node1.*successful/s,
  );

  await fencing.lookAt();
  await fencing.time.press('Home');
  await fencing.button('Open in the terminal').click();
  await expect(article.pane.locator('.terminal-panel')).toHaveAttribute('data-machine', 'node1', BUILD_TIMEOUT);
  await student.focusTerminal('node1');
  expect(await student.type('pcs resource', 'node1')).toMatch(/Started\s+node1/);
  expect(await student.type('ls my-work', 'node1')).toContain('No such file');
});

test('a missed prediction is kept, comes again later, and shows on the skills map', async ({ page }) => {
  await openChapter(page, 'first-cluster');
  const forming = Experiment.of(page, 'forming');
  await forming.lookAt();
  await expect(forming.button('Check')).toBeDisabled();
  await forming.predict(['No node']);
  await expect(forming.result).toContainText('node2, node3 Your prediction was different: No node.');

  await page.goto('./#catalogue');
  await expect(
    page.locator('[data-skill="membership"]').getByText('Setting up a cluster: prediction made'),
  ).toBeVisible();
  await page.getByRole('link', { name: 'Answer earlier questions again' }).click();
  const session = page.locator('.session');
  await expect(session).toContainText('The next question is due in 10 minutes');

  await page.clock.setSystemTime(Date.now() + 11 * 60_000);
  await page.reload();
  await expect(session).toContainText('Question 1 of 1');
  await forming.lookAt();
  await forming.predict(['node2', 'node3']);
  await expect(forming.result).toContainText('Correct.');
  expect(await accessibilityProblems(page)).toEqual([]);
  await session.getByRole('button', { name: 'Done' }).click();
  await expect(session).toContainText('The next question is due in 1 day');
});

test('where nothing can be stored the course says so, and counts for as long as the page lives', async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('denied', 'SecurityError');
      },
    }),
  );
  await page.goto('./#course=snapshot');
  await expect(page.locator('.course p.is-warn')).toBeVisible();

  const revert = Experiment.of(page, 'revert');
  await revert.root.locator('form button').first().click();
  await expect(revert.result.locator('[data-right="true"]')).toBeVisible(BUILD_TIMEOUT);
  await expect(revert.root.locator('samp').last()).toHaveText('work');
  await expect(revert.figure).toHaveCount(0);

  await page.goto('./#course');
  await expect(page.locator('.course').getByRole('button', { name: /1\/2/ })).toHaveCount(1);
});

test('a lecturer’s remote shows each setting, and then plays it', async ({ page }) => {
  await new Student(page).open('en', { address: './#course=first-cluster&present' });
  const slide = new Experiment(page.locator('.chapter-slide'));
  const next = page.locator('.presenter').getByRole('button', { name: /PgDn/ });
  await expect(slide.root).toBeVisible();

  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(next).toContainText('Play', { timeout: 500 });
  }).toPass({ intervals: [0], timeout: 180_000 });
  await slide.lookAt();
  await expect(slide.time).toHaveValue('0');

  await page.keyboard.press('PageDown');
  await expect(slide.result).toContainText('node1, node2, node3');
  await page.keyboard.press('PageDown');
  await expect(slide.figure).toContainText('pcs cluster start node1');
  await expect(slide.time).toHaveValue('0');
});

test('another site embeds a figure, and is told of a wrong id', async ({ page, publish, script }) => {
  await publish(`<html lang="en">${script}
    <p id="right"><quorate-cluster figure="forming"></quorate-cluster></p>
    <p id="wrong"><quorate-cluster figure="froming"></quorate-cluster></p>`);
  const right = new Embedded(page.locator('#right'));
  const wrong = new Embedded(page.locator('#wrong'));

  await right.start();
  const forming = new Experiment(right.frame.locator('main'));
  await forming.lookAt();
  await forming.time.press('End');
  await expect(forming.result).toContainText('Which nodes have quorum at the end?');

  await wrong.start();
  await expect(wrong.frame.getByRole('alert')).toContainText(/figure="froming" is not valid.*forming/);
});

test('a node’s name has its colour in the text beside a figure, and none beside a figure without colours', async ({
  page,
}) => {
  const coloured = (side: string) =>
    page.evaluate((name) => {
      const ranges = [...(CSS.highlights.get(name) ?? [])];
      return [...new Set(ranges.map((at) => at.startContainer.textContent?.slice(at.startOffset, at.endOffset)))];
    }, `side-${side}`);

  await openChapter(page, 'stonith');
  const race = Experiment.of(page, 'race');
  await race.lookAt();
  await expect(race.figure.locator('[data-machine="node2"][data-side="b"]')).toBeVisible();
  await expect.poll(() => coloured('a')).toEqual(['node1']);
  await expect.poll(() => coloured('b')).toEqual(['node2']);

  await page.goto('./#course=first-cluster');
  await Experiment.of(page, 'forming').lookAt();
  expect([...(await coloured('a')), ...(await coloured('b'))]).toEqual([]);
});

test.describe('at a phone’s width', () => {
  // Only words in sight are counted, so the tallest figure must fit.
  test.use({ viewport: { width: 390, height: 1200 } });

  test('drawings that differ only in their words look alike', async ({ page }) => {
    await passEarlier(page, ['forming']);
    await openChapter(page, 'first-cluster');
    const forming = Experiment.of(page, 'forming');
    await forming.lookAt();

    const drawingAt = async (stop: number, share: number) => {
      await forming.turnTo(stop);
      await forming.seek(share);
      return drawingOf(forming.figure);
    };
    expect(lookDifferent(await drawingAt(0, 1), await drawingAt(1, 1))).toBe(true);
    expect(lookDifferent(await drawingAt(0, 0), await drawingAt(1, 0))).toBe(false);

    const named = await drawingOf(forming.figure);
    await forming.figure
      .locator('.drawing')
      .getByText('node1', { exact: true })
      .evaluateAll((names) => {
        if (names.length === 0) throw new Error('the drawing has no name to change');
        for (const name of names) name.textContent = '1edon';
      });
    expect(lookDifferent(named, await drawingOf(forming.figure))).toBe(false);
  });

  for (const { id: chapter } of contents.parts.flatMap(({ chapters }) => chapters)) {
    const figures = figuresOf(chapter);
    if (figures.length === 0) continue;

    test(`the figures of ${chapter} draw their outcomes, in at most ${WORDS_MAX} words`, async ({ page }) => {
      await passEarlier(
        page,
        figures.map(({ id }) => id),
      );
      await openChapter(page, chapter);

      for (const explainer of figures) {
        const experiment = Experiment.of(page, explainer.id);
        await expectOutcomesDrawn(experiment, explainer, await playStops(experiment, explainer));
      }
    });
  }
});

interface Ending {
  readonly stop: number;
  /** The result, as the caption gives it. */
  readonly outcome: string;
  readonly drawing: Drawing;
}

/** Counts the words at the start, in the middle and at the end of each stop. */
async function playStops(experiment: Experiment, explainer: Explainer): Promise<Ending[]> {
  const { figure, result, root } = experiment;
  const endings: Ending[] = [];
  await experiment.lookAt();

  for (const [stop, { value }] of stopsOf(explainer).entries()) {
    await experiment.turnTo(stop);

    for (const share of [0, 0.5, 1]) {
      await experiment.seek(share);
      const { all } = await wordsInSight(root.page(), `[data-figure="${explainer.id}"]`);
      expect.soft(all.length, `${explainer.id}, "${value}": ${all.join(' ')}`).toBeLessThanOrEqual(WORDS_MAX);
    }

    const outcome = await result.locator('strong').first().innerText();
    endings.push({ stop, outcome, drawing: await drawingOf(figure) });
  }

  return endings;
}

/** Two times are the same outcome if each would pass as a prediction of the other. */
function isSameOutcome({ gauge }: Explainer, one: Ending, other: Ending): boolean {
  const readingOf = ({ outcome }: Ending) => (gauge.kind === 'seconds' ? (/[\d.]+/.exec(outcome)?.[0] ?? '') : outcome);
  const [a, b] = [readingOf(one), readingOf(other)];

  return isCorrectAnswer(gauge, a, b) && isCorrectAnswer(gauge, b, a);
}

async function expectOutcomesDrawn(experiment: Experiment, explainer: Explainer, endings: readonly Ending[]) {
  const pairs = endings
    .flatMap((one, at) => endings.slice(at + 1).map((other) => [one, other] as const))
    .filter(([one, other]) => !isSameOutcome(explainer, one, other));
  expect.soft(pairs.length, `${explainer.id} has different outcomes`).toBeGreaterThan(0);

  for (const [one, other] of pairs) {
    const isDrawn = lookDifferent(one.drawing, other.drawing) || (await differMeanwhile(experiment, one, other));
    const settings = `stop ${one.stop} (${one.outcome}) and stop ${other.stop} (${other.outcome})`;
    expect.soft(isDrawn, `${explainer.id}: ${settings} differ without their text`).toBe(true);
  }
}

/** An order of events may leave no trace at the end. */
async function differMeanwhile(experiment: Experiment, one: Ending, other: Ending): Promise<boolean> {
  const drawingAt = async ({ stop }: Ending, share: number) => {
    await experiment.turnTo(stop);
    await experiment.seek(share);
    return drawingOf(experiment.figure);
  };

  for (let moment = 1; moment < MOMENTS; moment++)
    if (lookDifferent(await drawingAt(one, moment / MOMENTS), await drawingAt(other, moment / MOMENTS))) return true;

  return false;
}
