// Installs the package in an empty folder, from a tarball and from a git URL, and uses its command there.
// `--reuse-build`: both take the site from dist/ instead of building it again.
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const root = resolve(import.meta.dirname, '..');
const PACKAGE_BYTES_MAX = 11_000_000;
if (process.argv.includes('--reuse-build')) process.env.QUORATE_DIST = join(root, 'dist');

const folder = mkdtempSync(join(tmpdir(), 'quorate-installed-'));
const run = (command, args, options = {}) => execFileSync(command, args, { cwd: folder, encoding: 'utf8', ...options });

function demand(what, good) {
  if (!good) throw new Error(`the package doesn't ${what}`);
  console.log(`ok   ${what}`);
}

function tarball() {
  const [{ filename, size }] = JSON.parse(run('npm', ['pack', '--json', '--pack-destination', folder], { cwd: root }));
  demand(`fit in ${PACKAGE_BYTES_MAX / 1e6} MB (${(size / 1e6).toFixed(2)} MB)`, size <= PACKAGE_BYTES_MAX);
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
  const sql = "dnf -y install mariadb-server; systemctl start mariadb; mysql -Ne 'select 6 * 7'";
  writeFileSync(join(cwd, 'sql.txt'), `node1# ${sql}\n`);
  demand('find SQLite in the site', quorate('run', '--world', 'ready', 'sql.txt').includes('\\n42\\n"'));
  demand('prove a lab', quorate('lab', 'check', 'tie-breaker').includes('tie-breaker: proved'));
  for (const part of ['dist', 'dist-command']) {
    const notices = readFileSync(join(cwd, 'node_modules/quorate', part, 'THIRD-PARTY-NOTICES.txt'), 'utf8');
    demand(`carry the license notices of ${part}`, /^unbash \d/m.test(notices));
  }
  const server = spawn(process.execPath, ['node_modules/quorate/bin/quorate.mjs', 'serve', '--port', '0'], { cwd });
  try {
    const address = await new Promise((found) => server.stdout.once('data', (data) => found(String(data).trim())));
    demand('serve the page', (await (await fetch(address)).text()).includes('<title>Quorate'));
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
