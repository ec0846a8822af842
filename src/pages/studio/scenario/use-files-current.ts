import { create } from 'zustand';

/** Whether the draft's files say what its steps say. They lag behind from a recorded line until the next comparison. */
export const useAreFilesCurrent = create<boolean>()(() => false);
