import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { sampleSizes } from '../../kernel/test-runs';
import { runExam } from '../../lab/grading/exam';
import { later, tinyLab, typed } from '../../lab/grading/testing';
import { startWorld } from '../../lab/worlds/worlds';
import type { World } from '../../world/world';
import { realWallClock } from '../clock/wall-clock';
import { isAtRest } from './at-rest';
import { ExamRun } from './exam-run';
import type { ExamWorker } from './protocol';
import { examineAhead } from './start-run';
import { detachedWorker } from './testing';

const trial = (id: string, command: string) => ({
  id,
  title: id,
  do: [{ run: { machine: 'runs(web)', command } }],
  expect: [{ within: 45, works: 'web', text: 'Works.' }],
});
const lab = tinyLab(undefined, {
  tolerated: 'all',
  exam: [trial('kill', 'pkill -9 httpd'), trial('stop', 'pcs resource disable web'), trial('look', 'true')],
});
const ids = lab.exam.map(({ id }) => id);
const failed = (id: string) => ({ id, verdict: 'failed' }) as const;
const EDITS = ['true', 'pcs resource op remove website monitor; crm_resource --wait', 'sleep 7'];

let pair: World;
beforeAll(async () => {
  pair = await startWorld('after-practice-pair', 1);
}, 120_000);

for (const { size, options } of sampleSizes(1, 6))
  test(`the result is the same with one worker, with several, and with none (${size} cases)`, options, async () => {
    const cases = fc.tuple(fc.constantFrom(...EDITS), fc.integer({ min: 2, max: 3 }), fc.subarray(ids));
    const property = fc.property(cases, async ([edit, several, failedBefore]) => {
      const world = await typed(pair, edit);
      const alone = await runExam(lab, world);
      expect(new Set(alone.faults.map(({ verdict }) => verdict))).toEqual(new Set(['passed', 'failed']));
      for (const count of [1, several]) {
        const workers = Array.from({ length: count }, detachedWorker);
        const { promise: released, resolve: release } = signal();
        const run = await examineAhead({ lab, world, earlier: failedBefore.map(failed) }, { workers, release });
        await released;
        expect(await run?.finish(() => {}, realWallClock())).toEqual(alone);
      }
    });
    await fc.assert(property, { seed: 81, numRuns: size, endOnFailure: true });
  });

function signal() {
  let resolve = () => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}

test('what failed last time is tried first, and a failed worker leaves its trial to the engine', async () => {
  const run = new ExamRun(lab, pair, [failed('look')]);
  const broken: ExamWorker = async (request) => ('open' in request ? {} : { error: 'broken' });
  await run.employ(broken);
  const order: string[] = [];
  const { faults } = await run.finish((_done, _of, attempt) => {
    if (attempt) order.push(attempt.result.id);
  }, realWallClock());
  expect(order).toEqual(['look', 'kill', 'stop', 'samples']);
  expect(faults.map(({ id }) => id)).toEqual(ids);
});

test('a cluster with a timer that is about to fire is not at rest', async () => {
  expect(await isAtRest(pair)).toBe(true);
  expect(await isAtRest(await typed(pair, later(900, 'touch /root/fired')))).toBe(false);
});

test.each([
  ['a ban that ends', 'pcs resource ban web node2 lifetime=PT5M'],
  ['a rule that begins', `pcs constraint location web rule score=10 date gt $(date -u -d '+5 minutes' +%FT%TZ)`],
  [
    'a date_spec',
    `cibadmin --create -o constraints -X "<rsc_location id='l' rsc='web'><rule id='r' score='10'>
      <date_expression id='d' operation='date_spec'><date_spec id='s' minutes='$(( ($(date +%s) / 60 + 5) % 60 ))'/></date_expression>
    </rule></rsc_location>"`,
  ],
  ['a cron job', "echo '*/5 * * * * root true' > /etc/cron.d/repair"],
  ['a failure timeout', 'pcs resource meta website failure-timeout=10min; crm_resource --fail -r website -N node1'],
])('%s within the time of the trials keeps a cluster from being at rest', async (_what, command) => {
  expect(await isAtRest(await typed(pair, `${command} && sleep 70`))).toBe(false);
});

test('a rule that turns after the trials leaves a cluster at rest', async () => {
  expect(await isAtRest(await typed(pair, 'pcs resource ban web node2 lifetime=PT2H && sleep 70'))).toBe(true);
});
