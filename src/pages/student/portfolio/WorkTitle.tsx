import { partNamed } from '../../../engine/steps/whereabouts';
import type { Translated } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useLabTitle } from '../lab/LabTitle';
import { steppedMessages } from '../stepped/messages';

/** Names a lab or cluster of the file of all work. `nameInFile` is for a cluster that this browser doesn't have. */
export function WorkTitle({ id, nameInFile }: { id: string; nameInFile?: Translated }) {
  const translate = useTranslate();
  const { partName } = useMessages(steppedMessages);
  const part = useSession(({ view }) => partNamed(view.labs, id));
  const labTitle = useLabTitle(id);
  const name = useSession(({ view }) => view.clusters.find((cluster) => cluster.id === id)?.name) ?? nameInFile;

  if (part) return partName[part.kind](translate(part.title));
  return name ? <bdi>{translate(name)}</bdi> : labTitle;
}
