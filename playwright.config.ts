import { defineConfig } from '@playwright/test';
import { findChromium, findHeadlessShell } from './tools/browsers.mjs';

const port = Number(process.env.PORT ?? 4173);

export default defineConfig({
  testDir: 'e2e',
  testMatch: '*.e2e.ts',
  // For a run by hand. The checks choose the number by the machine's cores.
  workers: 2,
  // A busy machine may lose a race that no user could run; the report still says that it was flaky.
  retries: process.env.CI ? 1 : 0,
  timeout: 240_000,
  expect: { timeout: 30_000 },
  reporter: process.env.PLAYWRIGHT_JSON_OUTPUT_NAME ? [['list'], ['json']] : [['list']],
  outputDir: 'node_modules/.cache/e2e',
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    viewport: { width: 1440, height: 900 },
    colorScheme: 'light',
    // Animation keeps a core busy. Tests of motion ask for 'no-preference'.
    reducedMotion: 'reduce',
    // Otherwise every test would download the offline copy. The tests of that copy allow it.
    serviceWorkers: 'block',
    permissions: ['clipboard-read', 'clipboard-write'],
    launchOptions: {
      executablePath: findHeadlessShell() ?? findChromium(),
      args: [
        '--no-sandbox',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--no-first-run',
        '--disable-dev-shm-usage',
      ],
    },
    screenshot: 'only-on-failure',
  },
  webServer: {
    // Another run may be serving this checkout on another port.
    command: `node node_modules/vite/bin/vite.js preview --host 127.0.0.1 --port ${port} --strictPort --bypass-lock`,
    url: `http://127.0.0.1:${port}/`,
    reuseExistingServer: true,
  },
});
