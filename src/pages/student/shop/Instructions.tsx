import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { Handouts } from '../lab/Handouts';
import { useLabTitle } from '../lab/LabTitle';
import { labMessages } from '../lab/messages';
import { WholeText } from '../lab/steps/Steps';
import { useLabText } from '../lab/use-lab-text';
import { withoutTitle } from '../lab/without-title';

/** A staged lab's text is a reference to come back to, so it isn't played in steps. */
export function Instructions({ lab }: { lab: LabView }) {
  const { loading } = useMessages(labMessages);
  const text = useLabText(lab);
  const title = useLabTitle(lab.id);
  if (!text) return <p className="empty">{loading}</p>;

  return (
    <>
      <WholeText lab={lab} sections={withoutTitle(text, title)} />
      {lab.downloads && <Handouts paths={lab.downloads} />}
    </>
  );
}
