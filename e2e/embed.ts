import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test as base, expect, type Locator } from '@playwright/test';
import { StaticFiles } from '../src/cli/static-files';

/** Serves an instructor's page with the files beside it, and opens it. */
type Publish = (html: string, files?: Record<string, string | Uint8Array>, host?: string) => Promise<void>;

/** The page has an origin of its own and, unless another host is named, is also a different site from Quorate's 127.0.0.1. */
export const test = base.extend<{ publish: Publish; script: string }>({
  script: ({ baseURL }, use) => use(`<script src="${baseURL}embed.js"></script>`),

  publish: async ({ page }, use) => {
    const reveal = new StaticFiles('node_modules/reveal.js/dist');
    let published = new Map<string, string | Uint8Array>();
    const server = createServer((request, response) => {
      const text = published.get(request.url ?? '');
      if (text === undefined) void reveal.respond(request, response);
      else response.writeHead(200, { 'content-type': 'text/html', 'access-control-allow-origin': '*' }).end(text);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');

    await use(async (html, files = {}, host = 'localhost') => {
      published = new Map(Object.entries({ ...files, '/': `<!doctype html>${html}` }));
      await page.goto(`http://${host}:${(server.address() as AddressInfo).port}/`);
    });
    server.close().closeAllConnections();
  },
});

/** Page object for the one embedded cluster in a part of a page. */
export class Embedded {
  readonly frame;

  constructor(readonly part: Locator) {
    this.frame = part.frameLocator('iframe');
  }

  start(): Promise<void> {
    return this.part.getByRole('button', { name: 'Start the cluster' }).click();
  }

  /** A button below a code block. */
  button(block: number, name: string): Locator {
    return this.part.locator('quorate-run').nth(block).getByRole('button', { name, exact: true });
  }

  run(block: number): Promise<void> {
    return this.button(block, 'Run').click();
  }

  press(name: string): Promise<void> {
    return this.frame.getByRole('button', { name, exact: true }).click();
  }

  screen(machine: string): Promise<string> {
    return this.frame.locator('#root').evaluate((_root, name) => window.quorate?.screen(name) ?? '', machine);
  }

  expectScreen(machine: string, text: RegExp): Promise<void> {
    return expect.poll(() => this.screen(machine), { timeout: 60_000 }).toMatch(text);
  }

  async type(line: string): Promise<void> {
    await this.frame.locator('.xterm-screen').click();
    await this.part.page().keyboard.insertText(line);
    await this.part.page().keyboard.press('Enter');
  }
}
