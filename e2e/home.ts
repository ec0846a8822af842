import type { Locator, Page } from '@playwright/test';

/** The home page and its experiment, in either language. */
export class Home {
  readonly firstLab: Locator;
  readonly experiment: Locator;
  /** Without fencing, then with it. */
  readonly clusters: Locator;
  readonly captions: Locator;
  /** What a screen reader is told. */
  readonly announcement: Locator;
  readonly cut: Locator;
  readonly time: Locator;

  constructor(page: Page) {
    this.firstLab = page.getByRole('link', { name: /^(Build your first cluster|첫 클러스터 만들기)$/ });
    this.experiment = page.getByRole('region', { name: /^(The same cut|두 클러스터에서)/ });
    this.clusters = this.experiment.getByRole('figure');
    this.captions = this.clusters.locator('figcaption');
    this.announcement = this.experiment.locator('> [role="status"]');
    this.cut = this.experiment.getByRole('button', { name: /^(Cut the link( again)?|링크( 다시)? 끊기)$/ });
    this.time = this.experiment.getByRole('slider');
  }
}
