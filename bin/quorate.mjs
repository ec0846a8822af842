#!/usr/bin/env node
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { loadWithCache } from './code-cache.mjs';
import { privateFolder } from './private-folder.mjs';
import { V8_FLAGS } from './v8-flags.mjs';

const USAGE_ERROR = 2;

// Before any code is hot: V8 aborts if a limit changes while its optimizer is at work.
if (isMainThread) for (const flag of V8_FLAGS) setFlagsFromString(flag);

/** An installed package has the whole command in one file (tools/pack.mjs); a checkout has its sources. */
async function locate() {
  if (existsSync(new URL('../src/cli/main.ts', import.meta.url)))
    return (await import('../tools/bundle.mjs')).bundleOfCommand();
  const file = fileURLToPath(new URL('../dist-command/main.cjs', import.meta.url));
  try {
    return { file, cacheFolder: privateFolder() };
  } catch {
    // It only starts more slowly without one.
    return { file };
  }
}

const args = process.argv.slice(2);
// Each subcommand runs other functions, and its help none of them.
const subcommand =
  /^[a-z]+$/.test(args[0] ?? '') && !args.some((word) => /^(-h|--help)$/.test(word)) ? args[0] : 'help';
const { file, cacheFolder } = await locate();
const { exports, keep } = loadWithCache(file, cacheFolder && join(cacheFolder, `${subcommand}.bytecode`));
// A reader such as `head` has left. 141 is how a shell reports SIGPIPE, which Node ignores.
process.stdout.on('error', (error) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit(141);
});
process.exitCode = await exports.main(args);
if (isMainThread && process.exitCode !== USAGE_ERROR) keep();
