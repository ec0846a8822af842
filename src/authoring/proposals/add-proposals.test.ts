import { expect, test } from 'vitest';
import type { PromiseFile } from '../../lab/format/promise-schema';
import { promiseTitle } from '../../lab/format/promise-title';
import { gradableLab } from '../partial-lab';
import { addProposals } from './add-proposals';

test("a Korean lab's promise is Korean under the English interface too", () => {
  const source =
    'id: a\ntitle: 가상 IP\nworld: ready\nmachines: [node1]\ngoals: [{id: g, text: 목표, succeeds: node1# true}]';
  const promise: PromiseFile = { served: '10.0.0.9', under: ['power-off'] };
  const graded = addProposals(source, [{ key: 'p', name: 'p', text: promiseTitle(promise), promise }], [], 'ko');
  const trial = gradableLab({ 'lab.yaml': graded })?.exam.find((each) => each.promise);

  expect(trial?.title.en).toBe('전원 차단 후에도 10.0.0.9 서비스가 응답합니다.');
});
