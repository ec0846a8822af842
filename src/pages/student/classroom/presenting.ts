import { create } from 'zustand';

export const usePresenting = create<boolean>()(() => false);
