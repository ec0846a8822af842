import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/** An axe that reports the same violations as the default one, with less work. */
export const axeOf = (page: Page): AxeBuilder =>
  new AxeBuilder({ page })
    // Every rule still runs, but the elements that pass aren't described.
    .options({ resultTypes: ['violations'] })
    // The default mode loads axe into a second page, which only frames need.
    .setLegacyMode(page.frames().length === 1);

/** The serious and critical violations that axe finds outside the terminals. */
export async function accessibilityProblems(page: Page): Promise<string[]> {
  const { violations } = await axeOf(page).exclude('.xterm').analyze();

  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.target.join(' ')} — ${node.failureSummary ?? ''}`));
}
