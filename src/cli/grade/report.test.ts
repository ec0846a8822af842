import { expect, test } from 'vitest';
import { rosterOf } from '../../classroom/roster/roster';
import type { VerifiedResult } from '../../engine/class/check';
import type { ExamFault } from '../../engine/ports';
import { jsonLine, textLine } from './report';

const text = (en: string) => ({ ko: en, en });
const trial = (id: string, verdict: ExamFault['verdict']): ExamFault => ({
  id,
  verdict,
  title: text(`${id}.`),
  detail: text('Seen. Expected.'),
  watchedMs: 0,
});

test('a failed trial comes first with what happened, and the passed ones are counted', () => {
  const evidence = {
    done: [text('node2 lost its power.')],
    client: [text('web: No answer.')],
    status: { machine: 'node1', text: 'Cluster name: duo\nweb Stopped' },
  };
  const verified: VerifiedResult = {
    verdicts: [],
    score: { points: 2, of: 3, passed: false },
    points: {},
    examPoints: 2,
    exam: {
      passed: false,
      faults: [
        trial('A', 'passed'),
        { ...trial('B', 'failed'), headline: text('Seen.'), evidence },
        trial('C', 'passed'),
        { ...trial('D', 'passed'), isUnneeded: true },
      ],
    },
    elapsed: 0,
    steps: [],
    runId: null,
    otherValues: false,
  };
  const [row] = rosterOf([{ source: 'a.json', text: '', verified }]);
  expect(textLine(row!, 'en').split('\n').slice(1)).toEqual([
    '  ✗ Failed: Seen.',
    '    Expected.',
    '    Test not passed: “B.”',
    '    What was done:',
    '      node2 lost its power.',
    '    What the client saw:',
    '      web: No answer.',
    '    node1# pcs status',
    '      Cluster name: duo',
    '      web Stopped',
    '  ✓ 2 tests passed',
    '    1 fault had nothing to hit',
    '',
  ]);
  expect(JSON.parse(jsonLine(row!, 'en')).exam.at(-1)).toEqual({ id: 'D', verdict: 'unneeded' });
});
