/** What the scenes share to act in a page. */

import { expect as briefly, type Locator, type Page } from '@playwright/test';

export const STEP_MS_MAX = 90_000;

export const expect = briefly.configure({ timeout: STEP_MS_MAX });

/** Opens a browser of its own, as another person has. */
export type OpenPage = () => Promise<Page>;

export const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
