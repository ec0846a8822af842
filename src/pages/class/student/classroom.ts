import { create } from 'zustand';
import { browserStorage } from '../../shared/state/browser-storage';

const KEY = 'quorate.class';

/** Parts of an address that only an instructor hands out. `class` does nothing else. */
const CLASS_KEYS = ['class', 'student', 'lms', 'labzip', 'laburl', 'follow', 'hand-in', 'present'];

/** Whether the class features are offered. Whoever has handed in a result with an earlier release is in a class too. */
export const useClassroom = create<boolean>()(
  () => browserStorage.read(KEY) !== null || /"name":"[^"]/.test(browserStorage.read('quorate.hand-in') ?? ''),
);

export function enterClassroom(): void {
  browserStorage.write(KEY, 'yes');
  useClassroom.setState(true);
}

export const isClassLink = (address: URLSearchParams): boolean => CLASS_KEYS.some((key) => address.has(key));
