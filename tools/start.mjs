// `npm start`: builds the site, serves it, and opens it in a browser.
import { spawn } from 'node:child_process';
import { join } from 'node:path';

/** The server makes most start worlds while the page is already open: see tools/build/worlds.ts. */
const env = { ...process.env, QUORATE_DEFER_WORLDS: '1' };

function vite(...args) {
  const script = join(import.meta.dirname, '../node_modules/vite/bin/vite.js');
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [script, ...args], { stdio: 'inherit', env });
    // Otherwise the server would outlive this process and keep its port.
    process.once('SIGTERM', () => child.kill());
    child.on('exit', (status) => resolve(status ?? 1));
  });
}

const built = await vite('build');
process.exitCode = built === 0 ? await vite('preview', '--open', '--bypass-lock', ...process.argv.slice(2)) : built;
