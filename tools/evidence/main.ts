// `npm run keep-evidence [-- LAB…]`: saves the Sandbox's clusters, and records the labs' solutions and attempts as results, in
// test/released/VERSION/. It is a step of a release. What is there already is kept, so a run that was stopped goes on.
import { courseStage } from '../../src/cli/grade/course-stage';
import { RELEASE } from '../../src/kernel/release';
import { clustersFile, type RecordedResult, readLines, resultsFile, type SavedCluster, writeLines } from './files';
import { recordResult } from './record-result';
import { SANDBOX_CLUSTERS, saveCluster } from './save-cluster';
import { type AttemptScript, attemptScripts } from './scripts';

if (RELEASE.endsWith('-dev')) {
  console.error(`${RELEASE} is a development version. Set the release's version in package.json first.`);
  process.exit(1);
}

const stage = courseStage();

async function keepCluster(id: string): Promise<void> {
  const file = clustersFile(RELEASE);
  const kept = readLines<SavedCluster>(file);
  if (kept.some((each) => each.id === id)) return;

  const saved = await saveCluster(stage, id);
  writeLines(file, [...kept, saved]);

  const { running, lostInRestart, failures } = saved.fate;
  console.log(`cluster ${id}: ${running.filter((each) => each.startsWith('resource ')).length} resources run`);
  for (const each of lostInRestart) console.log(`  a restart loses ${each}`);
  for (const each of failures) console.log(`  ${each} fails`);
}

async function keepResult(script: AttemptScript): Promise<void> {
  const file = resultsFile(RELEASE, script.lab);
  const kept = readLines<RecordedResult>(file);
  if (kept.some((each) => each.script === script.path)) return;

  const { recorded, surprises } = await recordResult(stage, script);
  writeLines(file, [...kept, recorded]);

  const { points, of, passed } = recorded.score;
  console.log(`${script.path}: ${points} / ${of}, ${passed ? 'passed' : 'failed'}`);
  for (const surprise of surprises) console.log(`  ${surprise}`);
}

const labs = process.argv.slice(2);
const scripts = attemptScripts().filter(({ lab }) => labs.length === 0 || labs.includes(lab));
if (scripts.length === 0) throw new Error(`There is no lab called ${labs.join(' or ')}.`);

if (labs.length === 0) for (const id of SANDBOX_CLUSTERS) await keepCluster(id);

for (const script of scripts)
  await keepResult(script).catch((error: unknown) => {
    console.error(`${script.path} is not recorded: ${error}`);
    process.exitCode = 1;
  });
