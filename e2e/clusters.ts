import { expect, type Locator, type Page } from '@playwright/test';

/** The top bar's menu of named clusters. */
export class Clusters {
  readonly #page: Page;
  readonly switcher: Locator;

  constructor(page: Page) {
    this.#page = page;
    this.switcher = page.getByRole('button', { name: /^My clusters/ });
  }

  async expectNames(names: readonly string[]): Promise<void> {
    await this.switcher.click();
    await expect(this.#page.getByRole('menuitemradio').locator('.menu-label')).toHaveText(names);
    await this.#page.keyboard.press('Escape');
  }

  async switchTo(name: string): Promise<void> {
    await this.switcher.click();
    await this.#page.getByRole('menuitemradio', { name, exact: true }).click();
    await expect(this.switcher).toHaveText(name);
  }

  async choose(action: 'Rename…' | 'Save a copy…' | 'Delete…'): Promise<void> {
    await this.switcher.click();
    await this.#page.getByRole('menuitem', { name: action }).click();
  }

  async enterName(action: 'Rename…' | 'Save a copy…', name: string): Promise<void> {
    await this.choose(action);
    await expect(this.#page.getByRole('textbox', { name: 'Name', exact: true })).toBeFocused();
    await this.#page.keyboard.insertText(name);
    await this.#page.keyboard.press('Enter');
  }
}
