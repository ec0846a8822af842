// On Windows, npm, npx and the packages' commands are batch files, which only a shell can start. So Node runs their scripts.
import { dirname, join } from 'node:path';
import type { Command } from './check';
import { V8_FLAGS } from './v8-flags';

const TOOLS = {
  biome: '@biomejs/biome/bin/biome',
  knip: 'knip/bin/knip.js',
  playwright: '@playwright/test/cli.js',
  tsc: 'typescript/bin/tsc',
  vite: 'vite/bin/vite.js',
  vitest: 'vitest/vitest.mjs',
};

export const node = (...args: string[]): Command => [process.execPath, ...args];

export const tool = (name: keyof typeof TOOLS, ...args: string[]): Command =>
  node(`node_modules/${TOOLS[name]}`, ...args);

export const quorate = (...args: string[]): Command => node(...V8_FLAGS, 'bin/quorate.mjs', ...args);

/** The npm that started this process, or else the one that came with Node. */
export function npm(...args: string[]): Command {
  if (process.env.npm_execpath) return node(process.env.npm_execpath, ...args);
  if (process.platform !== 'win32') return ['npm', ...args];
  return node(join(dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js'), ...args);
}
