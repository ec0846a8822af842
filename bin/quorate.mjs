#!/usr/bin/env node
import { existsSync } from 'node:fs';
import module from 'node:module';
import { privateFolder } from './private-folder.mjs';

/** An installed package has the command bundled (tools/pack.mjs); a checkout has its sources. */
async function loadCommand() {
  if (existsSync(new URL('../src/cli/main.ts', import.meta.url)))
    return (await import('../tools/bundle.mjs')).load('src/cli/main.ts');
  try {
    module.enableCompileCache(privateFolder());
  } catch {
    // Without a safe folder for the cache, the command only starts more slowly.
  }
  return import(new URL('../dist-command/main.mjs', import.meta.url).href);
}

// npm installs a package on an older Node, and only warns.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`quorate needs Node.js 26 or later. This is Node.js ${process.versions.node}.`);
  process.exit(2);
}

const { main } = await loadCommand();
// A reader such as `head` has left, which Windows may call EOF. 141 is how a shell reports SIGPIPE, which Node ignores.
process.stdout.on('error', (error) => {
  if (error.code !== 'EPIPE' && error.code !== 'EOF') throw error;
  process.exit(141);
});
process.exitCode = await main(process.argv.slice(2));
