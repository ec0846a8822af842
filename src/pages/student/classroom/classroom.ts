import { create } from 'zustand';
import { browserStorage } from '../../shared/state/browser-storage';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { isImported } from '../lab/import-state';
import { useIsSlides } from '../stepped/use-part';

/** The key of a task or exam that no instructor has named. */
const DRAWN_FOR_PRACTICE = /^(task-.+-\d+|exam(-\d+){3}-\w+)@/;

const KEY = 'quorate.class';
/** Has a value while this browser is signed in to a class server. */
export const MEMBERSHIP_KEY = 'quorate.membership';

/** Parts of an address that only an instructor hands out. `class` does nothing else. */
const CLASS_KEYS = ['class', 'student', 'lms', 'labzip', 'laburl', 'follow', 'hand-in', 'present'];

/** Whether the class features are offered. Whoever has handed in a result with an earlier release is in a class too. */
export const useClassroom = create<boolean>()(
  () => browserStorage.read(KEY) !== null || /"name":"[^"]/.test(browserStorage.read('quorate.hand-in') ?? ''),
);

/** A lab from a file comes from an instructor too. */
export function useMayHandIn(): boolean {
  const isHandedOut = useSession(
    ({ view: { lab } }) => isImported(lab?.id) && !lab?.isDrill && !(lab?.hasTasks && DRAWN_FOR_PRACTICE.test(lab.id)),
  );
  const { offersCopies } = usePolicy();
  const isSlides = useIsSlides();
  return (useClassroom() || isHandedOut) && offersCopies && !isSlides;
}

export function enterClassroom(): void {
  browserStorage.write(KEY, 'yes');
  useClassroom.setState(true);
}

export const isClassLink = (address: URLSearchParams): boolean => CLASS_KEYS.some((key) => address.has(key));

export const hasJoinedClass = (): boolean => Boolean(browserStorage.read(MEMBERSHIP_KEY));
