// Run by npm before it packs: builds what the package contains instead of the sources, dist/ and dist-command/.
// If QUORATE_DIST names the folder of a site that is already built, that is used instead of building another.
import { spawnSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';

const root = resolve(import.meta.dirname, '..');
const dist = join(root, 'dist');

// For a git URL npm runs only `prepare`. It also runs that after each `npm ci` in a checkout, where nothing needs packing.
const caller = relative(root, process.env.INIT_CWD ?? root);
// The path to another drive of Windows is absolute.
const calledHere = !caller.startsWith('..') && !isAbsolute(caller);
if (process.argv.includes('--for-others') && calledHere) process.exit(0);

function build(...args) {
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  const { status } = spawnSync(process.execPath, [vite, 'build', ...args], { cwd: root, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

const built = process.env.QUORATE_DIST && resolve(process.env.QUORATE_DIST);
if (!built) build();
else if (built !== dist) {
  rmSync(dist, { recursive: true, force: true });
  cpSync(built, dist, { recursive: true });
}
build('--config', 'tools/build/command.config.ts');
