/** Opens an exercise as the studio does, and lists its marks. */
import { planOf } from '../../../src/authoring/explicit/plan';
import { planMarks } from '../../../src/authoring/explicit/plan-marks';
import { readExplicit } from '../../../src/authoring/explicit/read';
import { Importer } from '../../../src/authoring/import/importer';
import { labCatalogue } from '../../../src/cli/labs';

const course = labCatalogue();
export const find = (id: string) => course.lab(id);

export async function opened(text: string) {
  const importer = new Importer({ id: 'a', find });
  const { markdown, results } = await importer.play({ file: 'a.md', text });
  return { importer, markdown, results, exercise: readExplicit(markdown) };
}

export async function marksIn(text: string): Promise<string[]> {
  const { exercise, results } = await opened(text);
  const { steps, gaps } = planMarks(exercise, results);

  return planOf(exercise.cells).flatMap((item) => [
    ...(gaps.includes(item.line) ? [`gap: ${item.text}`] : []),
    ...item.steps.flatMap(({ index, text, reading }) => {
      const marks = [...(steps[index] ?? []), ...(results[index]?.undoes === undefined ? [] : ['undoes'])];
      return marks.map((mark) => `${mark}: ${reading.file ?? text}`);
    }),
  ]);
}
