/** A sitting on a class server is a lab of its own. Its key keeps it apart from all other work, and tells a replay its rules. */

const MARK = '@sitting-';

export const sittingKey = (lab: string, sitting: string): string => `${lab}${MARK}${sitting}`;

/** The sitting's id, or undefined for any other lab. */
export const sittingOf = (key: string | null | undefined): string | undefined => key?.split(MARK)[1];

/** The engine's error for a request to copy a sitting. The page puts it into words. */
export const SITTING_NOT_COPIED = 'a sitting stays on its class server';

/** A review has the whole paper, so it is another lab than the sealed one that was sat. */
export const reviewKey = (lab: string, sitting: string): string => sittingKey(lab, `${sitting}-review`);

/** The file with the start world that a class server has built for a sitting. */
export const SEALED_START = 'sealed-start.gz';
