const PATTERN: string | undefined = import.meta.env.WORLD_FILE;

/** The URL of a start world, or of a lab's `preview/ID`. Only the built site has these files. */
export const worldFile = (name: string): string | undefined => PATTERN?.replace('*', name.replace('/', '-'));
