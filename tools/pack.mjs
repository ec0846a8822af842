// Run by npm before it packs: what the package holds instead of the sources, the built page and the command in one file.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';

const root = resolve(import.meta.dirname, '..');
const command = join(root, 'dist-command');

// Of a git URL npm runs `prepare` alone. It also does so after each `npm ci` in a checkout, where nothing needs packing.
const calledHere = !relative(root, process.env.INIT_CWD ?? root).startsWith('..');
if (process.argv.includes('--for-others') && calledHere) process.exit(0);

function run(file, ...words) {
  const { status } = spawnSync(process.execPath, [file, ...words], { cwd: root, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

run(join(root, 'node_modules', 'vite', 'bin', 'vite.js'), 'build', '--logLevel', 'warn');
rmSync(command, { recursive: true, force: true });
run(join(import.meta.dirname, 'vite-bundle.mjs'), 'src/cli/main.ts', command, '--whole');
