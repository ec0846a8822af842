import { expect, test } from 'vitest';
import { builtInKinds } from './library';
import { drawTask } from './task';
import { answerOf } from './task-lab';

test('a task’s explanation is that of its own requirement', () => {
  const explained = builtInKinds()
    .filter(({ id }) => id === 'fence-login')
    .flatMap((kind) => kind.requirements.map((requirement) => ({ ...drawTask(kind, 1), requirement })))
    .map((task) => [task.requirement.id, answerOf(task).explanation.en]);

  expect(explained).toEqual([
    ['new-address', expect.stringMatching(/^Fence devices [^.]*\.$/)],
    ['hidden-password', expect.stringMatching(/^password_script .* Fence devices /)],
  ]);
});
