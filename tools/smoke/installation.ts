// Installs the package in an empty folder, from a tarball and from a git URL, and uses its command and its library there.
// `--reuse-build`: both take the site from dist/ instead of building it again.
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { startClassServer } from '../../e2e/class-server';
import { classClient } from '../../src/classroom/live/client';
import { ROOT } from '../build/graph';
import { npm } from '../check/commands';
import { lintPackage, tryLibrary } from './library';
import { addressIn, run, snapshotRepository, verify, verifyPage } from './steps';
import { trySubcommands } from './subcommands';

const PACKAGE_BYTES_MAX = 24_000_000;
if (process.argv.includes('--reuse-build')) process.env.QUORATE_DIST = join(ROOT, 'dist');

const folder = mkdtempSync(join(tmpdir(), 'quorate-installed-'));

function tarball(): string {
  // npm 11 prints an array here, and npm 12 an object.
  const packed = JSON.parse(run(npm('pack', '--json', '--pack-destination', folder), ROOT));
  const [{ filename, size }] = Object.values(packed) as [{ filename: string; size: number }];

  verify(
    `the package fits in ${PACKAGE_BYTES_MAX / 1e6} MB (${(size / 1e6).toFixed(2)} MB)`,
    size <= PACKAGE_BYTES_MAX,
  );
  return join(folder, filename);
}

async function tryOut(name: string, source: string, ...settings: string[]): Promise<void> {
  console.log(`from ${name}`);
  const cwd = join(folder, `${name} 설치`);
  const installed = join(cwd, 'node_modules/quorate');
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'package.json'), '{}');
  run(npm('install', '--prefer-offline', '--no-audit', '--no-fund', ...settings, source), cwd);
  const quorate = (...args: string[]) => run(npm('exec', '--offline', '--', 'quorate', ...args), cwd);
  verify('it lists labs', quorate('lab', 'list').includes('cluster-lab'));
  verify('it explains itself', quorate('serve', '--help').includes('--host'));
  verify('it proves a lab', quorate('lab', 'check', 'tie-breaker').includes('tie-breaker: proved'));
  trySubcommands(installed, cwd);
  await tryLibrary(cwd);
  for (const part of ['dist', 'dist-command']) {
    const notices = readFileSync(join(installed, part, 'THIRD-PARTY-NOTICES.txt'), 'utf8');
    verify(`${part} has its license notices`, /^unbash \d/m.test(notices));
  }
  const server = spawn(process.execPath, [join(installed, 'bin/quorate.mjs'), 'serve', '--port', '0'], { cwd });
  try {
    const address = await addressIn(server.stdout);
    await verifyPage(address);
    verify('other files are not served', (await fetch(`${address}..%2fpackage.json`)).status === 404);
  } finally {
    server.kill();
  }
  writeFileSync(join(cwd, 'class.db'), gunzipSync(readFileSync(join(ROOT, 'test/released/1.0.0/class.db.gz'))));
  const live = await startClassServer(join(cwd, 'class.db'), '0', join(installed, 'bin/quorate.mjs'));
  try {
    verify('it serves a class', (await fetch(new URL('api/class', live.students))).status === 401);
    verify('the class server grades', await tellsGrades(live.instructor));
  } finally {
    await live.kill();
  }
}

/** Whether the first student gets a grade within two minutes. A class file of 1.0.0 has none. */
async function tellsGrades(instructorLink: string): Promise<boolean> {
  const { students } = await classClient(instructorLink, instructorLink.replace(/.*=/, '')).view();
  const student = classClient(instructorLink, students[0]?.code ?? '');
  for (let second = 0; second < 120; second++) {
    if (Object.keys((await student.report({})).grades).length > 0) return true;
    await sleep(1_000);
  }
  return false;
}

try {
  const packed = tarball();
  lintPackage(packed);
  await tryOut('tarball', packed);
  await tryOut('git', `git+${pathToFileURL(snapshotRepository(folder))}`, '--allow-git=root');
} finally {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}
