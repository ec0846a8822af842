import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { asTranslated } from '../../text/translated';
import { COURSE, HANDOUT } from '../gradebook/entries';
import { bottlenecksOf, byNeed, hasOverdueWork, recordedProgress, stateOf } from '../live/attention';
import { classClient } from '../live/client';
import type { Application } from '../live/joining';
import { groupedCode, LIMITS, type Member } from '../live/protocol';
import type { Part } from '../record/parts';
import { addressesOf } from './addresses';
import { openClassFile } from './database';
import { classRoutes } from './routes';
import { ClassStore } from './store';

const PAGE = 'http://127.0.0.1:4173/';

function newPath(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, '수업 1.db');
}

/** Requests go straight to the routes, without a socket. */
async function openClass(path = newPath()) {
  const file = openClassFile(path);
  onTestFinished(() => file.close());
  const store = new ClassStore(file);
  const app = classRoutes(store, () => []);
  const as = (code: string) => classClient(PAGE, code, async (request) => app.fetch(request));
  const enrol = async (name: string, details?: Omit<Application, 'name'>) => {
    const member = await as(store.invitation).join(name, details);
    return { ...member, ...as(groupedCode(member).toLowerCase()) };
  };
  return { path, file, store, app, enrol, instructor: as(store.secret) };
}

const WORK: Part = { kind: 'work', lab: '', device: 'a', sequence: 1, base: 0 };
const RUN: Part = { ...WORK, kind: 'run', lab: 'a' };

const resultOf = ({ id, name }: Member, run = '') =>
  JSON.stringify({ quorate: 'result', name, sender: id, lab: 'a', run });

test('every route refuses another origin, and all but one a missing or foreign credential', async () => {
  const [own, other] = [await openClass(), await openClass()];
  const student = await own.enrol('Kim');
  const codes = new Map([
    ['join', own.store.invitation],
    ['student', student.code],
    ['class', own.store.secret],
  ]);
  const foreign = [other.store.invitation, other.store.secret, (await other.enrol('Kim')).code, student.id];
  const routes = new Set(
    own.app.routes.filter(({ method }) => method !== 'ALL').map(({ method, path }) => `${method} ${path}`),
  );
  expect(routes.size).toBe(Object.keys(own.instructor).length);
  for (const route of routes) {
    const [method, path = ''] = route.split(' ');
    const right = codes.get(path.split('/')[2] ?? '');
    const statusOf = async (code?: string, headers = {}) => {
      const request = { method, headers: { ...(code && { authorization: `Bearer ${code}` }), ...headers } };
      const response = await own.app.request(new URL(path.replace(':id', student.id), PAGE), request);
      expect(response.headers.has('access-control-allow-origin')).toBe(false);
      return response.status;
    };
    const expected = route === 'GET /api/reserved-exams' ? 200 : 401;
    for (const code of [undefined, ...foreign, ...codes.values()])
      if (code !== right) expect(await statusOf(code), route).toBe(expected);
    for (const origin of ['http://other.test', 'http://127.0.0.1:4174', 'null'])
      expect(await statusOf(right, { origin }), route).toBe(403);
    expect(await statusOf(right, { 'sec-fetch-site': 'same-site' }), route).toBe(403);
    expect([200, 400, 404], route).toContain(await statusOf(right, { origin: new URL(PAGE).origin }));
  }
});

test('a namesake can neither read nor overwrite a student’s work, and nobody gets the solutions', async () => {
  const { enrol, instructor } = await openClass();
  const [first, second] = [await enrol('Kim'), await enrol('Kim', { studentId: '2', isNamesake: true })];
  await first.savePart(WORK, Uint8Array.of(1));
  const { version } = (await first.record()).parts[0]!;
  await expect(second.part(version)).rejects.toThrow('missing');
  await second.savePart({ ...WORK, sequence: 2, base: version }, Uint8Array.of(2));
  await expect(second.handIn(resultOf(first))).rejects.toThrow('other-student');
  await expect(second.handIn(resultOf({ ...second, name: 'Lee' }))).rejects.toThrow('other-student');
  expect(await first.part(version)).toEqual(Uint8Array.of(1));
  await instructor.saveEntry(HANDOUT, 'tasks');
  await instructor.saveEntry(COURSE, 'solutions');
  expect(await first.course()).toBe('tasks');
  await instructor.remove(second.id);
  await expect(second.course()).rejects.toThrow('credential');
});

test('results are kept once, whatever their order, and all outlast a restart', async () => {
  const { enrol, file, path, store } = await openClass();
  const kim = await enrol('김민수');
  for (const [run, rank] of [['half', 0.5], ['less', 0.2], ['own'], ['own'], ['full', 2]] as const)
    await kim.handIn(resultOf(kim, run), rank);
  file.close();
  const again = await openClass(path);
  expect((await again.instructor.results(0)).map(({ text }) => JSON.parse(text).run)).toEqual([
    'half',
    'less',
    'own',
    'full',
  ]);
  expect([again.store.secret, again.store.memberWith(kim.code)?.name]).toEqual([store.secret, '김민수']);
});

test('a result for a corrected lab is kept, although the earlier lab’s was better', async () => {
  const { enrol, instructor } = await openClass();
  const kim = await enrol('Kim');
  for (const [revision, rank] of [
    ['first', 2],
    ['corrected', 0.5],
  ] as const)
    await kim.handIn(JSON.stringify({ ...JSON.parse(resultOf(kim)), revision }), rank);
  expect(await instructor.results(0)).toHaveLength(2);
});

test('a part replaces only what its browser has merged, and a late copy changes nothing', async () => {
  const kim = await (await openClass()).enrol('Kim');
  const stored = async () => (await kim.record()).parts.map(({ device, sequence }) => device + sequence);
  for (const [device, sequence] of [
    ['a', 2],
    ['b', 1],
    ['a', 1],
  ] as const)
    await kim.savePart({ ...WORK, device, sequence }, 'x');
  expect(await stored()).toEqual(['b1', 'a2']);

  const base = (await kim.record()).parts[1]!.version;
  await kim.savePart({ ...WORK, device: 'c', base }, 'x');
  await kim.savePart({ ...WORK, sequence: 2 }, 'x');
  expect(await stored()).toEqual(['c1', 'b1']);
});

test('the live view counts no goal that the record lacks', async () => {
  const { enrol, instructor } = await openClass();
  const kim = await enrol('Kim');
  const at = (met: number) => ({ activity: { id: 'a', title: asTranslated('') }, progress: { met, of: 4 } });
  await kim.savePart(RUN, JSON.stringify({ code: 'QR1.a.Q', summary: at(1) }));
  await kim.report({ ...at(4), unsent: { age: 60_000 } });
  const student = (await instructor.view()).students[0]!;
  expect([recordedProgress(student), hasOverdueWork(student)]).toEqual([at(1), true]);
});

test('a proxy’s size limit is told from the server’s', async () => {
  const behindProxy = classClient(PAGE, '', async () => new Response('<html>', { status: 413 }));
  await expect(behindProxy.savePart(WORK, 'x')).rejects.toThrow('proxy-limit');
});

test('a full disk refuses a result, tells the instructor, and leaves the live view working', async () => {
  const { enrol, file, instructor } = await openClass();
  const kim = await enrol('Kim');
  const result = resultOf(kim, 'x'.repeat(50_000));
  const write = file.write.bind(file);
  vi.spyOn(file, 'write').mockImplementationOnce((statements) => write([['PRAGMA max_page_count = 1'], ...statements]));
  await expect(kim.handIn(result)).rejects.toThrow('storage');
  await kim.report({ isPaused: true });
  expect(await instructor.view()).toMatchObject({
    isStorageFailing: true,
    results: 0,
    students: [{ status: { isPaused: true } }],
  });
  file.all('PRAGMA max_page_count = 1000000');
  await kim.handIn(result);
  expect(await instructor.results(0)).toMatchObject([{ text: result }]);
});

test('bad, large and frequent requests are refused, for their sender only', async () => {
  vi.setSystemTime(0);
  onTestFinished(() => void vi.useRealTimers());
  const { enrol } = await openClass();
  for (const name of ['', ' ', '\u200b', 'a\x1b[2J', 'x'.repeat(101)])
    await expect(enrol(name)).rejects.toThrow('bad-name');
  const [kim, lee] = [await enrol('Kim'), await enrol('Lee')];
  await expect(lee.handIn('{')).rejects.toThrow('invalid');
  await expect(lee.savePart(RUN, '{"code":"QR1.a.Q&lab=b"}')).rejects.toThrow('invalid');
  await expect(lee.handIn(resultOf(lee, 'x'.repeat(LIMITS.runBytes)))).rejects.toThrow('too-large');
  for (let sent = 0; sent < LIMITS.requestsPerMinute; sent++) await kim.member();
  await expect(kim.member()).rejects.toThrow('rate');
  expect(await lee.member()).toMatchObject({ name: 'Lee' });
  vi.setSystemTime(60_000);
  expect(await kim.member()).toMatchObject({ name: 'Kim' });
});

test('raised hands come first, then those who are stuck, and an answer lowers one raising only', async () => {
  const { enrol, instructor } = await openClass();
  const text = asTranslated('');
  const on = (id: string, minutes: number) => ({
    activity: { id: 'lab', title: text },
    goal: { id, text, age: minutes * 60_000 },
  });
  for (const [name, goal, minutes] of [
    ['A', 'easy', 1],
    ['B', 'easy', 4],
    ['C', 'hard', 6],
  ] as const)
    await (await enrol(name)).report(on(goal, minutes));
  const asking = await enrol('D');
  await asking.report({ hand: { id: 1, age: 0 } });
  await enrol('E');
  const states = async () => byNeed((await instructor.view()).students).map((each) => `${each.name} ${stateOf(each)}`);
  expect(await states()).toEqual(['D hand', 'C stuck', 'A working', 'B working', 'E offline']);
  expect(bottlenecksOf((await instructor.view()).students).map(({ key }) => key)).toEqual(['lab/hard', 'lab/easy']);
  await instructor.lowerHand(asking.id);
  expect(await states()).toContain('D working');
  expect(await asking.report({ hand: { id: 2, age: 0 } })).toMatchObject({ answeredHand: 1 });
  expect(await states()).toContain('D hand');
});

test('with --host 0.0.0.0, students get the network’s address and the instructor loopback', () => {
  const card = (address: string, internal: boolean) => [
    { address, internal, family: 'IPv4' as const, netmask: '', mac: '', cidr: null },
  ];
  expect(
    addressesOf({ address: '0.0.0.0', port: 4173 }, () => ({
      lo: card('127.0.0.1', true),
      eth: card('192.0.2.7', false),
    })),
  ).toEqual({
    instructor: PAGE,
    students: ['http://192.0.2.7:4173/'],
    isLoopback: false,
  });
});
