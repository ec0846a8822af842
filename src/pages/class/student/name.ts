import { create } from 'zustand';
import { persist } from 'zustand/middleware';

/** The student's name for results, as last typed or as given in a link. */
export const useName = create<{ name: string }>()(persist(() => ({ name: '' }), { name: 'quorate.hand-in' }));
