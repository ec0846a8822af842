import { Fragment } from 'react';
import { withoutMarks } from '../../../authoring/explicit/marks';
import type { LabFiles } from '../../../lab/format/files';
import { withPictures } from '../../../lab/format/pictures';
import Markdown from '../markdown/Markdown';
import { useNotebook } from './context';
import { passagesOf } from './passages';
import { Step } from './Step';

/** The exercise's text, with each step below the words that lead to it. */
export function Cells({ pictures = {} }: { pictures?: LabFiles }) {
  const cells = useNotebook(({ exercise }) => exercise?.cells) ?? [];

  return passagesOf(cells).map(({ prose, step }) => (
    <Fragment key={step?.index ?? 'end'}>
      <Markdown text={withPictures(withoutMarks(prose), pictures).trim()} />
      {step && <Step step={step} />}
    </Fragment>
  ));
}
