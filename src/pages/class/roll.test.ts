import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { type Paper, papersInFile } from './papers';
import { csvOf, hurdlesOf, rollOf } from './roll';

const text = { ko: '', en: '' };
const goals = ['a', 'b'].map((id) => ({ id, level: 'required' as const, text }));

function paper(name: string, points: number, birthmark = name, date = ''): Paper {
  const verdicts = goals.map(
    ({ id }, at) => ({ goal: id, verdict: at < points ? 'met' : 'unmet', reason: text }) as const,
  );
  const score = { points, of: 2, passed: points === 2 };
  return {
    source: 'file',
    text: '',
    label: { name, date, lab: '' },
    confirmed: { verdicts, score, exam: null, elapsed: 0, steps: [], birthmark, otherValues: false },
  };
}

test('each student counts once, at the first goal that is open; copies name each other', () => {
  const roll = rollOf([
    paper('A', 1, 'x', '2'),
    paper('A', 0, 'x', '1'),
    paper('B', 1, 'x'),
    paper('C', 2),
    paper('D', 0),
  ]);
  expect(roll.map(({ twins }) => twins.join())).toEqual(['B', 'B', 'A', '', '']);
  expect(hurdlesOf(goals, roll)).toMatchObject([
    { met: 3, of: 4, held: ['D'] },
    { met: 1, held: ['A', 'B'] },
  ]);
});

test.each([
  ['학생, "가"', '"학생, ""가"""'],
  ['=1+1', `"'=1+1"`],
  [' @A1', `"' @A1"`],
  ['007', `"'007"`],
  ['3-12', `"'3-12"`],
  ['20231234', '"20231234"'],
])('the name %s stays what it is in a spreadsheet', (name, cell) => {
  const [head, line] = csvOf(goals, rollOf([paper(name, 1)]), 'ko').split('\r\n');
  expect(head).toMatch(/^\ufeff"이름"/);
  expect(line).toBe(`${cell},"미완료",1,2,1,0,,0,,"file",`);
});

test('a zip gives a paper for each code and each file, but none for litter', async () => {
  const zip = zipSync({
    '반/chat.txt': strToU8('a: QR1.abc.Q b: QR1.def.Q'),
    'essay.txt': strToU8('no'),
    '.DS_Store': strToU8('x'),
  });
  const papers = await papersInFile('all.zip', new Blob([new Uint8Array(zip)]));
  expect(papers.map(({ source }) => source)).toEqual(['반/chat.txt (1)', '반/chat.txt (2)', 'essay.txt']);
  expect(await papersInFile('cut.zip', new Blob([zip.slice(0, 50)]))).toEqual([{ source: 'cut.zip', text: '' }]);
});

test('other values are noted only where labs were handed out by name', () => {
  const other = paper('A', 1);
  Object.assign(other.confirmed ?? {}, { otherValues: true });
  expect(rollOf([other])[0]?.otherValues).toBe(false);
  expect(rollOf([other, paper('B', 1)]).map(({ otherValues }) => otherValues)).toEqual([true, false]);
});
