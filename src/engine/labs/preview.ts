import type { LabFile } from '../../lab/format/schema';
import type { Catalog } from '../../text/translated';
import type { LabView } from '../view';

/**
 * What a built-in lab shows at its start, worked out by the build with the lab's own reader and grader. Those are a large
 * download, and the first screen doesn't wait for them. A lab with a student's own values has an empty preview.
 */
export interface LabPreview<Text = unknown> {
  /** The goals, graded on the start world. */
  readonly view?: Omit<LabView, 'exam'>;
  /** `lab.yaml`, read and checked. */
  readonly file?: LabFile;
  /** The guided text, in the form that the page renders. */
  readonly text?: Catalog<Text>;
}
