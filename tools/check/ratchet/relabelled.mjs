// `node relabelled.mjs SCRIPT ARGUMENT…`: runs a runner that was written for an earlier release's page, with today's way to its
// controls. What the runner checks stays as it is.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const [script] = process.argv.splice(2, 1);

const CHANGES = [
  [/'\.\/(driver\.mjs)'/, (_, name) => JSON.stringify(pathToFileURL(resolve(dirname(script), name)).href)],
  // Hand in is found by the search.
  [/getByRole\('button', \{ name: \/\^\(Open\|열기\)\$\/ \}\)/, () => "locator('.palette-button')"],
  [/getByRole\('menuitem', (\{ name: \/Hand in)/, (_, name) => `getByRole('option', ${name}`],
];

const folder = mkdtempSync(join(tmpdir(), 'quorate-runner-'));
const copy = join(folder, basename(script));
writeFileSync(
  copy,
  CHANGES.reduce((text, [pattern, change]) => text.replace(pattern, change), readFileSync(script, 'utf8')),
);
try {
  await import(pathToFileURL(copy).href);
} finally {
  rmSync(folder, { recursive: true });
}
