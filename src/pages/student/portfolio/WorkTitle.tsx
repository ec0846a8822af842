import type { Translated } from '../../../text/translated';
import { useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useLabTitle } from '../lab/LabTitle';

/** Names a lab or cluster of the file of all work. `nameInFile` is for a cluster that this browser doesn't have. */
export function WorkTitle({ id, nameInFile }: { id: string; nameInFile?: Translated }) {
  const translate = useTranslate();
  const labTitle = useLabTitle(id);
  const name = useSession(({ view }) => view.clusters.find((cluster) => cluster.id === id)?.name) ?? nameInFile;

  return name ? <bdi>{translate(name)}</bdi> : labTitle;
}
