#!/usr/bin/env node
import { existsSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { V8_FLAGS } from './v8-flags.mjs';

// Before any code is hot: V8 aborts if a limit changes while its optimizer is at work.
if (isMainThread) for (const flag of V8_FLAGS) setFlagsFromString(flag);

// An installed package has the whole command in one file (tools/pack.mjs); a checkout has its sources.
const sources = new URL('../src/cli/main.ts', import.meta.url);
const command = new URL('../dist-command/main.js', import.meta.url);
const { main } = existsSync(sources)
  ? await (await import('../tools/bundle.mjs')).load('src/cli/main.ts')
  : await import(command.href);
// A reader such as `head` has left. 141 is how a shell reports SIGPIPE, which Node ignores.
process.stdout.on('error', (error) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit(141);
});
process.exitCode = await main(process.argv.slice(2));
