// `npm run mutate [-- MODULE… [FILE[:LINE-LINE]…]]`: has Stryker mutate the safety modules, and lists the mutants that no test notices.
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { Stryker } from '@stryker-mutator/core';
import { MODULES } from './modules.mjs';

const CAUGHT_PERCENT_MIN = 85;

const { values, positionals } = parseArgs({ allowPositionals: true, options: { cores: { type: 'string' } } });
const places = positionals.filter((word) => word.includes('/'));
const names = positionals.filter((word) => !word.includes('/'));
if (names.some((name) => !Object.hasOwn(MODULES, name)) || (places.length > 0 && names.length !== 1)) {
  console.error(
    `The modules are ${Object.keys(MODULES).join(', ')}. Files or lines need the one module that they belong to.`,
  );
  process.exit(2);
}

function mutate(name) {
  return new Stryker({
    mutate: places.length > 0 ? places : MODULES[name].sources,
    ignorePatterns: ['/*', '!/src', '!/tools', '!/package.json', '!/tsconfig.json'],
    // Stryker would read tsconfig.json through an API that TypeScript 7 no longer has. Bundling needs no change to it.
    tsconfigFile: 'none',
    disableTypeChecks: false,
    buildCommand: `node tools/mutation/bundle.mjs ${name}`,
    plugins: ['./tools/mutation/runner.mjs'],
    testRunner: 'bundle',
    // A slow machine must not count as a catch. Endless loops are ended by Stryker's limit on hits instead.
    timeoutMS: 60_000,
    concurrency: values.cores && Number(values.cores),
    reporters: ['html'],
    htmlReporter: { fileName: `coverage/mutation/${name}.html` },
    tempDirName: `coverage/.stryker-${name}`,
    cleanTempDir: 'always',
    logLevel: 'warn',
  }).runMutationTest();
}

function describe({ fileName, location: { start, end }, status, replacement }) {
  const place = `${relative('.', fileName)}:${start.line}:${start.column}-${end.line}:${end.column}`;
  return `${place} ${status === 'Survived' ? 'survived' : status}: ${replacement.replace(/\s+/g, ' ').slice(0, 100)}`;
}

const figures = [];
for (const name of names.length > 0 ? names : Object.keys(MODULES)) {
  const mutants = await mutate(name);
  const count = (status) => mutants.filter((mutant) => mutant.status === status).length;
  const missed = mutants.filter(({ status }) => status !== 'Killed' && status !== 'Timeout').map(describe);
  for (const line of missed.sort(new Intl.Collator('en', { numeric: true }).compare)) console.log(line);
  const percent = (100 * (mutants.length - missed.length)) / mutants.length;
  figures.push(
    `${name}: ${percent.toFixed(1)} % of ${mutants.length} mutants caught (${count('Killed')} by a failing test, ${count('Timeout')} as endless)`,
  );
  if (!(percent >= CAUGHT_PERCENT_MIN)) process.exitCode = 1;
}
console.log(`\n${figures.join('\n')}`);
