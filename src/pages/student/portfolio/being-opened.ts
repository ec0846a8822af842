/** The address waits for this. It is apart from opening.ts, whose code is loaded only with a file. */
let opening: Promise<unknown> | null = null;

/** Settles when the file of all work that is being opened has been added. Null if there is none. */
export const workBeingOpened = (): Promise<unknown> | null => opening;

export async function whileOpeningWork(open: () => Promise<void>): Promise<void> {
  const own = open();
  opening = own;
  try {
    await own;
  } finally {
    if (opening === own) opening = null;
  }
}
