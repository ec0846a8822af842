import { afterEach, expect, test, vi } from 'vitest';
import { readAs } from '../../src/engine/class/code';
import { resultSchema } from '../../src/engine/class/result';
import { cmi5Session } from '../../src/pages/class/lms/cmi5';
import { textOf } from './stored';

const LAUNCH = new URLSearchParams({
  endpoint: 'http://127.0.0.1/xapi',
  fetch: 'http://127.0.0.1/token',
  actor: '{}',
  registration: 'registration',
  activityId: 'exam',
});
const STATES = new Map([
  ['LMS.LaunchData', JSON.stringify({ contextTemplate: {}, launchMode: 'Normal' })],
  ['quorate.result', textOf('test/released/1.2.0', 'cmi5.json')],
]);

afterEach(() => vi.unstubAllGlobals());

/** `verbs` collects the statements that the LMS is sent. */
async function launch() {
  const verbs: string[] = [];
  vi.stubGlobal('sessionStorage', { getItem: () => null, setItem: () => {} });
  vi.stubGlobal('fetch', async (url: string, { body }: RequestInit) => {
    const { pathname, searchParams } = new URL(url);
    if (pathname === '/token') return Response.json({ 'auth-token': 'token' });

    if (pathname === '/xapi/statements') verbs.push(JSON.parse(String(body)).verb.display['en-US']);
    return new Response(STATES.get(searchParams.get('stateId') ?? ''));
  });

  return { lms: await cmi5Session(LAUNCH), verbs };
}

const runIn = (code?: string | null) => JSON.stringify(readAs(resultSchema, code ?? '').run);

test('the cmi5 state of 1.2.0 keeps the best sitting, its grade and the running one', async () => {
  const { lms } = await launch();

  expect(lms.best).toEqual({ percent: 66.67, passed: true });
  expect(runIn(lms.code)).toContain('touch one two');
  expect(runIn(lms.latest)).toContain('touch three');
});

test('"completed", which 1.2.0 has sent, is not sent again', async () => {
  const { lms, verbs } = await launch();
  await lms.report({ grade: { percent: 100, passed: true }, code: lms.code ?? '' }, true);

  expect(verbs).toEqual(['initialized', 'progressed', 'passed']);
});
