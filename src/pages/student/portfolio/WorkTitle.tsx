import { useMessages } from '../../messages';
import { useLabTitle } from '../lab/LabTitle';
import { portfolioMessages } from './messages';

/** Names a part of the file of all work. The sandbox's has an empty key. */
export function WorkTitle({ id }: { id: string }) {
  const { sandbox } = useMessages(portfolioMessages);
  return useLabTitle(id) || sandbox;
}
