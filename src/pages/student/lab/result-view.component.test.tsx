import { expect, test } from 'vitest';
import { announceResult, useResultView } from './result-view';

test.each([
  ['a refusal whose goal is met and then lost again', false, ['testing', 'tested', undefined, 'tested']],
  ['a second test', true, ['testing', 'tested', undefined, 'testing', 'tested']],
  ['a task that is finished again after an undo', true, ['over', undefined, 'over']],
])('%s takes the column from the text: %s', (_, isWanted, occasions) => {
  useResultView.setState(useResultView.getInitialState(), true);
  for (const occasion of occasions) announceResult(occasion);

  expect(useResultView.getState().isWanted).toBe(isWanted);
});
