/** Uses the installed library as its users do: from strict TypeScript, in Node and in a Vite app. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { build, preview } from 'vite';
import { findChromium, findHeadlessShell } from '../browsers.mjs';
import { ROOT } from '../build/graph';
import { npm } from '../check/commands';
import { run, verify } from './steps';

const PAGE_TIMEOUT_MS = 300_000;

const FAILOVER = `import { Cluster, type RunResult } from 'quorate';

const cluster = await Cluster.create({ world: 'after-practice-trio' });
const copy = await cluster.fork();
await copy.run('host', 'virsh destroy node1');
await copy.wait(60);

const moved: RunResult = await copy.run('host', 'curl -s 192.168.90.200');
const original = await cluster.run('host', 'curl -s 192.168.90.200');
console.log(moved.stdout.trim(), original.stdout.trim());

// @ts-expect-error: the types must know the faults.
export const misspelt = () => copy.inject({ kind: 'powre' });
`;
const PAGES = 'node2.example.com node1.example.com';

const PROJECT = {
  'failover.mts': FAILOVER,
  'required.cts': `import { Cluster } from 'quorate';

Cluster.create({ world: 'empty' })
  .then((cluster) => cluster.run('host', 'whoami'))
  .then(({ stdout }) => console.log(stdout));
`,
  'index.html': '<script type="module" src="failover.mts"></script>',
  'tsconfig.json': JSON.stringify({
    compilerOptions: { strict: true, exactOptionalPropertyTypes: true, module: 'nodenext', types: [] },
    files: ['failover.mts', 'required.cts'],
  }),
};

/** Runs a tool of the checkout, and throws if it fails. */
function runTool(...args: string[]): void {
  run(npm('exec', '--offline', '--', ...args), ROOT);
  console.log(`ok   ${args[0]} finds no problem`);
}

export function lintPackage(tarball: string): void {
  runTool('publint', 'run', tarball, '--strict');
  runTool('attw', tarball, '--no-definitely-typed');
}

/** `cwd` is a project that has the package installed. */
export async function tryLibrary(cwd: string): Promise<void> {
  for (const [name, text] of Object.entries(PROJECT)) writeFileSync(join(cwd, name), text);
  runTool('tsc', '--project', cwd);

  const outputOf = (script: string) => run([process.execPath, script], cwd).trim();
  verify('a fork fails over in Node, and its original does not', outputOf('failover.mjs') === PAGES);
  verify('the library can be required', outputOf('required.cjs') === 'root');
  verify('a fork fails over in a Vite app', (await outputOfViteApp(cwd)) === PAGES);
}

async function outputOfViteApp(root: string): Promise<string> {
  const config = { root, configFile: false, logLevel: 'error' } as const;
  await build(config);

  const browser = await chromium.launch({ executablePath: findHeadlessShell() ?? findChromium() });
  const server = await preview({ ...config, preview: { host: '127.0.0.1', port: 0 } });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(PAGE_TIMEOUT_MS);

    const printed = page.waitForEvent('console', (message) => message.type() === 'log');
    const thrown = new Promise<never>((_resolve, reject) => page.on('pageerror', reject));
    const [message] = await Promise.all([
      Promise.race([printed, thrown]),
      page.goto(server.resolvedUrls?.local[0] ?? ''),
    ]);
    return message.text();
  } finally {
    await browser.close();
    await server.close();
  }
}
