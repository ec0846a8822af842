import { useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';

/** A lab that is no longer listed goes by its id. */
export function useLabTitle(id: string): string {
  const translate = useTranslate();
  const title = useSession(({ view }) => view.labs.find((lab) => lab.id === id)?.title);
  return title ? translate(title) : id.replace(/@.*/, '');
}

export function LabTitle({ id }: { id: string }) {
  return useLabTitle(id);
}
