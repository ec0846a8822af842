// Clones the sources as Git for Windows does, into a path with a space and Hangul. Then builds, serves and runs them there.
// `--crlf`: overrides .gitattributes, so that every text file has CRLF, as after saving it with some editors.
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { node, npm } from '../check/commands';
import { addressIn, run, snapshotRepository, verify, verifyPage } from './steps';
import { trySubcommands } from './subcommands';

const withCrlf = process.argv.includes('--crlf');
const folder = mkdtempSync(join(tmpdir(), 'quorate-checkout-'));
const checkout = join(folder, '바탕 화면', 'quorate (1)');

function clone(): void {
  const options = ['--quiet', '--no-checkout', '--config', 'core.autocrlf=true'];
  run(['git', 'clone', ...options, snapshotRepository(folder), checkout], folder);
  if (withCrlf) {
    mkdirSync(join(checkout, '.git/info'), { recursive: true });
    writeFileSync(join(checkout, '.git/info/attributes'), '* eol=crlf\n');
  }
  run(['git', 'checkout', '--quiet'], checkout);
  const script = readFileSync(join(checkout, 'labs/first-cluster/solution.sh'), 'utf8');
  verify(`lines end with ${withCrlf ? 'CRLF' : 'LF'}`, script.includes('\r\n') === withCrlf);
}

async function start(): Promise<void> {
  const server = spawn(process.execPath, ['tools/start.mjs', '--host', '127.0.0.1', '--port', '0'], {
    cwd: checkout,
    env: { ...process.env, BROWSER: 'none' },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  try {
    await verifyPage(await addressIn(server.stdout));
  } finally {
    server.kill();
  }
}

try {
  clone();
  run(npm('ci', '--prefer-offline'), checkout);
  await start();
  const proof = run(node('bin/quorate.mjs', 'lab', 'check', 'first-cluster', '--only', 'solution'), checkout);
  verify('the first lab can be solved', proof.includes('first-cluster: proved'));
  trySubcommands(checkout, folder);
} finally {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}
