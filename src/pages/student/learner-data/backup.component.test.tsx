// Whatever the page stores for a learner comes back from a backup. Each visit loads the modules again, as a new tab does.
import { expect, test, vi } from 'vitest';
import { sittingKey } from '../../../lab/format/sitting-key';
import { LimitedStorage } from '../../shared/state/testing';

const syllabus = vi.hoisted(() => ({ files: undefined as object | undefined }));

vi.mock('../../shared/terminals/machine-terminal', () => ({}));
vi.mock('../syllabus/state', () => ({
  storedSyllabus: async () => (syllabus.files ? syllabus : null),
  joinSyllabus: (files: object) => Object.assign(syllabus, { files }),
}));

const LAB = 'notes';
const COURSE = { 'course.yaml': 'title: Mine' };

const persisted = (state: object, version = 0) => JSON.stringify({ state, version });

const placeOf = (lab: string) =>
  persisted(
    {
      places: {
        [lab]: { position: { open: 2, furthest: 3, lastDone: 1 }, guesses: { '2 0': 'node2' }, drafts: { gone: '10' } },
      },
    },
    1,
  );

/** A used browser. An item that is added to the table needs an entry here. */
const STORED: Readonly<Record<string, string>> = {
  'quorate.course': JSON.stringify({
    chapter: 'lvm',
    cards: { forming: { streak: 1, due: 5, turn: 1, passed: true } },
    marks: { forming: [true] },
    passedEarlier: [],
    passedBeforeNew: [],
  }),
  'quorate.drills': JSON.stringify([
    { lab: LAB, difficulty: 'beginner', causes: [], isHinted: true, outcome: 'solved' },
  ]),
  'quorate.tasks': JSON.stringify([
    { lab: LAB, kind: 'capacity', skill: 'placement', isHinted: false, outcome: 'solved' },
  ]),
  'quorate.predictions': persisted({ asking: false, marks: [{ fenced: true }] }),
  'quorate.modes': persisted({ [LAB]: 'challenge' }),
  'quorate.practised': persisted({ labs: { 'pcs status': LAB } }),
  'quorate.place': placeOf(LAB),
  [`quorate.screen.${LAB}/node1`]: '[root@node1 ~]# pcs status',
  'quorate.screen.cluster:1-2/node2': '[root@node2 ~]# uptime',
  'quorate.terminals': persisted({ added: [{ machine: 'node2', number: 2 }] }),
  'quorate.tools': 'current',
  'quorate.class': 'yes',
  'quorate.errata': 'errata: []',
  'quorate.machines': JSON.stringify({ description: 'machines: []' }),
  'quorate.guide-step': 'own 3',
};

async function visit(stored: Readonly<Record<string, string>> = {}, course?: object) {
  const storage: LimitedStorage = Object.assign(new LimitedStorage(), stored);
  vi.stubGlobal('localStorage', storage);
  vi.resetModules();
  syllabus.files = course;
  return { storage, ...(await import('./page-state')), ...(await import('./stored-items')) };
}

const inFile = (state: unknown) => JSON.parse(JSON.stringify(state));
const contentOf = (text: string | null | undefined) => (text && /^(\{|\[\{)/.test(text) ? JSON.parse(text) : text);

function expectToHave(storage: LimitedStorage, keys: readonly string[]): void {
  for (const key of keys) expect(contentOf(storage.getItem(key)), key).toEqual(contentOf(STORED[key]));
}

test('the used browser has something in every item that a backup carries', async () => {
  const { STORED_ITEMS } = await visit();
  const used = [...Object.keys(STORED), 'quorate-syllabus'];
  const isUsed = (item: string) => used.some((key) => (item.endsWith('.') ? key.startsWith(item) : key === item));

  expect(Object.entries(STORED_ITEMS).filter(([name, item]) => 'field' in item && !isUsed(name))).toEqual([]);
});

test('all of it comes back from the file of all work', async () => {
  const file = inFile(await (await visit(STORED, COURSE)).pageState());
  const home = await visit();
  await home.mergePageState(file);

  expectToHave(home.storage, Object.keys(STORED));
  expect(syllabus.files).toEqual(COURSE);
});

test('all that names a lab comes back from that lab’s backup', async () => {
  const file = inFile((await visit(STORED)).labState(LAB));
  const home = await visit();
  home.restoreLabState(LAB, file);

  const ofLab = Object.keys(STORED).filter((key) => `${key} ${STORED[key]}`.includes(LAB));
  expectToHave(home.storage, [...ofLab, 'quorate.class', 'quorate.terminals']);
});

test('no file has anything of a sitting, and a class server gets no screens or typed answers', async () => {
  const sitting = sittingKey(LAB, 'a1');
  const inExam = await visit({ 'quorate.place': placeOf(sitting), [`quorate.screen.${sitting}/node1`]: 'typed' });
  expect(await inExam.pageState()).toMatchObject({ places: {}, screens: {} });
  expect(JSON.stringify(await inExam.pageState())).not.toContain(sitting);

  expect(JSON.stringify(await (await visit(STORED)).sharedState())).not.toMatch(/root@|node2|machines/);
});

test('the one place that 1.4.0 stored becomes its lab’s, and stays when another lab is read', async () => {
  const place = { position: { open: 2, furthest: 2, lastDone: -1 }, guesses: { '2 0': 'It is gone' } };
  await visit({ 'quorate.place': persisted({ lab: LAB, ...place }) });
  const { keepPlace, placeIn } = await import('../lab/steps/place');
  keepPlace('other', { guesses: { '1 0': 'node1' } });

  expect([placeIn(LAB), placeIn('other').guesses]).toEqual([place, { '1 0': 'node1' }]);
});
