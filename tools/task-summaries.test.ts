import { expect, test } from 'vitest';
import { builtInKinds } from '../src/drills/tasks/library';

// The course names tasks without downloading their library. `npm run generate` writes the file.
test('the titles and times of the tasks are up to date', async () => {
  const summaries = Object.fromEntries(builtInKinds().map(({ id, title, minutes }) => [id, { title, minutes }]));

  await expect(`${JSON.stringify(summaries, null, 2)}\n`).toMatchFileSnapshot(
    '../src/pages/student/path/task-summaries.json',
  );
});
