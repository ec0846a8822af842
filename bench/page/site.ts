import { spawn } from 'node:child_process';
import { readdirSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { type Browser, chromium } from '@playwright/test';
import { findChromium } from '../../tools/browsers.mjs';

export const launchBrowser = (): Promise<Browser> =>
  chromium.launch({
    executablePath: findChromium(),
    args: ['--no-sandbox', '--disable-background-networking', '--disable-component-update', '--no-first-run'],
  });

/** Starts a checkout's own `quorate serve` for as long as this process runs, and gives its URL. */
export async function serve(checkout: string): Promise<string> {
  const url = await startServer(checkout);
  // The server compresses the whole site when it starts, which would take a core from the first measurements.
  for (const file of readdirSync(join(checkout, 'dist/assets')))
    for (const encoding of ['br', 'gzip'])
      await fetch(`${url}assets/${file}`, { method: 'HEAD', headers: { 'accept-encoding': encoding } });
  return url;
}

function startServer(checkout: string): Promise<string> {
  const args = ['bin/quorate.mjs', 'serve', '--port', '0'];
  const server = spawn(process.execPath, args, { cwd: checkout, stdio: ['ignore', 'pipe', 'inherit'] });
  process.once('exit', () => server.kill());
  return new Promise((resolve, reject) => {
    server.stdout.once('data', (line) => {
      (server.stdout as Socket).unref();
      server.unref();
      resolve(String(line).trim());
    });
    server.once('error', reject).once('exit', () => reject(new Error(`quorate serve failed in ${checkout}`)));
  });
}
