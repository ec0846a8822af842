import { create } from 'zustand';
import type { Note } from '../../../course/errata/erratum';

/** The note on a slide's mistake. It shows below whichever terminal is active, since a correction may span machines. */
export const useErratum = create<{ note: Note | null }>()(() => ({ note: null }));

export const closeErratum = () => useErratum.setState({ note: null });
