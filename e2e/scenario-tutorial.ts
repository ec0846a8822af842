/** Plays the last part of the instructors' tutorial, with the commands and the ticket that its page shows. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { ScenarioAuthor } from './scenario-author';
import type { Language } from './student';

const TUTORIALS = {
  en: { path: 'docs/instructors/tutorial.md', cluster: 'Two nodes', demand: 'node1 survives' },
  ko: { path: 'docs/instructors/tutorial.ko.md', cluster: '2노드 클러스터', demand: 'node1 생존' },
};

/** `atTests` runs while the chosen tests are shown. */
export async function followTutorial(page: Page, language: Language, atTests = async () => {}): Promise<void> {
  const { path, cluster, demand } = TUTORIALS[language];
  const author = new ScenarioAuthor(page, language);
  const { words } = author;

  const section = readFileSync(path, 'utf8').split('\n## 5.')[1] ?? '';
  const [damage = [], repair = [], [title = '', text = ''] = []] = [...section.matchAll(/```text\s+(.*?)\s+```/gs)].map(
    ([, block = '']) => block.replaceAll('node1# ', '').split(/\s*\n\s*/),
  );

  const nexts = (['repair', 'test', 'ticket', 'handOut'] as const).map((step) => words.next(words.steps[step]));
  for (const label of [words.begin, cluster, demand, ...nexts, words.tryAsStudent, words.copyLink, words.saveZip])
    expect(section).toContain(`*${label}*`);

  await author.begin(cluster);
  await author.type(...damage);
  await author.next('repair');
  await author.type(...repair);

  await author.next('test');
  await author.waitForComparison();
  await expect(author.button(demand).first()).toHaveAttribute('aria-pressed', 'true');
  await atTests();

  await author.next('ticket');
  await author.writeTicket(title, text);
  await author.next('handOut');
  await author.expectProof();

  const [lab] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: words.tryAsStudent }).click(),
  ]);
  await lab.getByText(text).waitFor();
  await lab.close();

  await author.button(words.copyLink).click();
  await Promise.all([page.waitForEvent('download'), author.button(words.saveZip).click()]);
}
