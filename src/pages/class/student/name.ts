import { create } from 'zustand';
import { persist } from 'zustand/middleware';

/** Whose results are made here: as it was typed last, or as a link has said. */
export const useName = create<{ name: string }>()(persist(() => ({ name: '' }), { name: 'quorate.hand-in' }));
