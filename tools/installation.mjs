// Installs the project in an empty folder, from a tarball and from a git URL, and uses the command there as somebody would.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const root = resolve(import.meta.dirname, '..');
const folder = mkdtempSync(join(tmpdir(), 'quorate-installed-'));
const run = (command, args, options = {}) => execFileSync(command, args, { cwd: folder, encoding: 'utf8', ...options });

function demand(what, good) {
  if (!good) throw new Error(`the installed command doesn't ${what}`);
  console.log(`ok   ${what}`);
}

function tarball() {
  const [{ filename }] = JSON.parse(run('npm', ['pack', '--json', '--pack-destination', folder], { cwd: root }));
  return join(folder, filename);
}

/** A repository of the sources as they are now, committed or not. */
function gitUrl() {
  const repository = join(folder, 'quorate.git');
  run('git', ['init', '--quiet', '--bare', repository]);
  const git = (...args) => run('git', ['--git-dir', repository, '--work-tree', root, ...args], { cwd: root });
  git('add', '--all');
  git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message', 'Sources');
  return `git+${pathToFileURL(repository)}`;
}

async function tryOut(name, source) {
  console.log(`from ${name}`);
  const cwd = join(folder, name);
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'package.json'), '{}');
  run('npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', source], { cwd });
  const quorate = (...args) => run('npx', ['--offline', 'quorate', ...args], { cwd });
  demand('list labs', quorate('lab', 'list').includes('cluster-lab'));
  demand('explain itself', quorate('serve', '--help').includes('--host'));
  writeFileSync(join(cwd, 'try.txt'), 'node1# echo installed\n');
  demand('run a transcript', quorate('run', 'try.txt').includes('"stdout":"installed\\n"'));
  demand('prove a lab', quorate('lab', 'check', 'tie-breaker').includes('tie-breaker: proved'));
  const server = spawn(process.execPath, ['node_modules/quorate/bin/quorate.mjs', 'serve', '--port', '0'], { cwd });
  try {
    const address = await new Promise((found) => server.stdout.once('data', (data) => found(String(data).trim())));
    demand('serve the page', (await (await fetch(address)).text()).includes('<title>Quorate</title>'));
    demand('keep other files to itself', (await fetch(`${address}..%2f..%2fpackage.json`)).status === 404);
  } finally {
    server.kill();
  }
}

try {
  await tryOut('tarball', tarball());
  await tryOut('git', gitUrl());
} finally {
  rmSync(folder, { recursive: true, force: true });
}
