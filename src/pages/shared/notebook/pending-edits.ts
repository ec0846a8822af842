import { useEffect } from 'react';

/** One for each form that has been changed. It applies the change, or returns false. */
export const pendingEdits = new Set<() => boolean>();

/** Keeps a form's changes from being lost when its screen is left. Without `apply`, only the author can finish them. */
export function usePendingEdit(isEdited: boolean, apply = () => false): void {
  useEffect(() => {
    if (isEdited) pendingEdits.add(apply);
    return () => void pendingEdits.delete(apply);
  }, [isEdited, apply]);
}
