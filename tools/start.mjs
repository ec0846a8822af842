// `npm start`: builds the site, serves it, and opens it in a browser.
import { spawn } from 'node:child_process';
import { join } from 'node:path';

function vite(...args) {
  const script = join(import.meta.dirname, '../node_modules/vite/bin/vite.js');
  return new Promise((resolve) => {
    spawn(process.execPath, [script, ...args], { stdio: 'inherit' }).on('exit', (status) => resolve(status ?? 1));
  });
}

const built = await vite('build');
process.exitCode = built === 0 ? await vite('preview', '--open', ...process.argv.slice(2)) : built;
