// `node tools/run.mjs tools/conformance.ts SHARED [AREA…] [--update|--accept|--no-aids]` replays the recordings below SHARED and compares
// the failures with the committed baselines: every failing case must be listed there with a reason.
// `--update` removes the cases that pass now. `--accept` also adds new failures, whose reasons must then be written.
// `--no-aids` only prints the figures without replay aids; the baselines are for runs with them.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { areaRunner } from '../test/conformance';

/** Failing case -> why it fails. */
type Baseline = Record<string, string>;

const BASELINES = fileURLToPath(new URL('../test/conformance/baseline/', import.meta.url));
const UNEXPLAINED = 'not looked into yet';

/** The recordings of a cluster in trouble. */
const FAULTS = ['04', '05', '07', '09'];

/** Area, where its data lies below the shared folder, and which of its cases count. */
const AREAS: [area: string, data: string, filters: (string | undefined)[]][] = [
  ['cluster', 'oracle/cluster', ['01-', '02-', '03', '06-', '08-', ...FAULTS]],
  ['faults', 'oracle/cluster', FAULTS],
  ['troubles', 'oracle/troubles', [undefined]],
  ['host', 'oracle/host', [undefined]],
  ['agents', 'oracle/agents', [undefined]],
  ['shell', 'oracle/shell', [undefined]],
  ['course', 'course', [undefined]],
  ['pcs', 'conformance', [undefined]],
  ['pcs-course', 'conformance', [undefined]],
  ['cli', 'conformance', [undefined]],
  ['scheduler', 'conformance', [undefined]],
];

const [shared = '', ...flags] = process.argv.slice(2);
const accept = flags.includes('--accept');
const update = accept || flags.includes('--update');
const aids = !flags.includes('--no-aids');
const chosen = flags.filter((flag) => !flag.startsWith('--'));
let ok = true;
for (const [area, folder, filters] of AREAS) {
  if (chosen.length > 0 && !chosen.includes(area)) continue;
  const run = areaRunner(area);
  const data = join(shared, folder);
  if (!run || !existsSync(data)) {
    console.log(`${area}: left out, its recordings are not here`);
    continue;
  }
  const failing: Baseline = {};
  let passed = 0;
  let total = 0;
  const file = join(BASELINES, `${area}.json`);
  const baseline: Baseline = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Baseline) : {};
  for (const filter of filters) {
    const result = await (await run())(data, { filter, aids });
    passed += result.passed;
    total += result.total;
    for (const { id } of result.failures) failing[id] = baseline[id] ?? UNEXPLAINED;
  }
  const fresh = Object.keys(failing).filter((id) => !(id in baseline));
  const fixed = Object.keys(baseline).filter((id) => !(id in failing));
  console.log(`${area}: ${passed} of ${total} (${((100 * passed) / total).toFixed(1)} %)`);
  if (!aids) continue;
  if (update) {
    const kept = Object.entries(failing).filter(([id]) => accept || id in baseline);
    writeFileSync(file, `${JSON.stringify(Object.fromEntries(kept), null, 2)}\n`);
  }
  if (!accept && fresh.length > 0) {
    ok = false;
    console.log(`  passed before, fail now: ${fresh.slice(0, 20).join(', ')}`);
  }
  const unexplained = Object.keys(failing).filter((id) => failing[id] === UNEXPLAINED && id in baseline);
  if (unexplained.length > 0) {
    ok = false;
    console.log(`  without a reason in the baseline: ${unexplained.slice(0, 20).join(', ')}`);
  }
  if (!update && fixed.length > 0)
    console.log(`  ${fixed.length} pass now that are in the baseline: run with --update`);
}
process.exit(ok ? 0 : 1);
