import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { persistStorage } from '../../shared/state/browser-storage';

interface Sender {
  /** As last typed, or as given in a link. */
  readonly name: string;
  /** Random, so that the class page can tell a second result of this student from a namesake's. */
  readonly id: string;
}

const randomId = () => [...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36)).join('');

/** Who hands in results from this browser. */
export const useName = create<Sender>()(
  persist(() => ({ name: '', id: randomId() }), { name: 'quorate.hand-in', storage: persistStorage() }),
);

export const forgetName = (): void => void useName.setState({ name: '', id: randomId() });
