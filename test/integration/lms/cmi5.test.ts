import { zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { cmi5Session } from '../../../src/pages/class/lms/cmi5';
import { Reporter } from '../../../src/pages/class/lms/reporter';
import { pageWith } from './page';
import { TestLms } from './test-lms';

let lms: TestLms;

beforeEach(async () => {
  vi.stubGlobal('sessionStorage', { getItem: () => null, setItem: () => {} });
  lms = new TestLms(zipSync({}));
  await lms.listen();
});

afterEach(() => {
  vi.unstubAllGlobals();
  lms.close();
  expect(lms.violations).toEqual([]);
});

const launch = async () => new Reporter(await cmi5Session(new URL(lms.launch()).searchParams));

/** A session in which the work is reported, and then handed in. */
async function sit(...work: Parameters<typeof pageWith>): Promise<void> {
  const reporter = await launch();
  await reporter.report(pageWith(...work), false);
  await reporter.report(pageWith(...work), true);
  await reporter.end();
}

test('a lab that is handed in below the mastery score has failed, and passes in a later session', async () => {
  await sit({ points: 1, of: 2, passed: true });
  await sit({ points: 2, of: 2, passed: true });

  expect(lms.verbs()).toBe('initialized completed failed terminated initialized passed terminated');
});

test('an exam gets no verdict for being left, and one when it ends', async () => {
  const nothing = { points: 0, of: 3, passed: false };
  await sit(nothing, 'running');
  expect(lms.verbs()).toBe('initialized terminated');

  await (await launch()).report(pageWith(nothing, 'finished'), false);
  expect(lms.verbs()).toBe('initialized terminated initialized failed');
});
